package io.lockstep.venue.exchange.entry;

import static io.lockstep.venue.exchange.TestVenue.code;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Side;
import io.lockstep.venue.exchange.TestVenue;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.OrderStatus;
import io.lockstep.venue.exchange.service.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What orders leave to the book: 3.000 asked at 100.10 and 4.000 at 100.20, 5.000 bid at 100.00 and 1.000 at 99.00. */
final class BookTermsTest {
    @TempDir
    private Path directory;

    private TestVenue floor(Market market) throws IOException {
        final TestVenue floor = new TestVenue(market, directory, "100000");
        floor.venue().marketData().depthBegin(0, 0, 1, true);
        floor.venue().marketData().depthLevel(Side.BUY, 10_000, 5_000);
        floor.venue().marketData().depthLevel(Side.BUY, 9_900, 1_000);
        floor.venue().marketData().depthLevel(Side.SELL, 10_010, 3_000);
        floor.venue().marketData().depthLevel(Side.SELL, 10_020, 4_000);
        floor.venue().marketData().depthEnd();
        return floor;
    }

    private static Outcome byMoney(TestVenue floor, String side, String quote, String... more) throws Refusal {
        final String[] words = new String[more.length + 4];
        System.arraycopy(more, 0, words, 4, more.length);
        words[0] = "symbol=BTCUSDT";
        words[1] = "side=" + side;
        words[2] = "type=MARKET";
        words[3] = "quoteOrderQty=" + quote;
        return floor.ask(floor.venue().orderRequests()::place, words);
    }

    @ParameterizedTest
    @CsvSource({
        "BUY, 100, 0.999", // 100 / 100.10
        "BUY, 300.30, 3.000",
        "BUY, 400.50, 4.000",
        "BUY, 1000, 7.000", // all there is
        "SELL, 100, 1.000",
        "SELL, 550, 5.505" // 500 at 100, then 50 at 99
    })
    void shouldTradeForAnAmountOfMoney(String side, String quote, String quantity) throws Exception {
        try (TestVenue floor = floor(Market.SPOT)) {
            final PaperOrder order = ((Outcome.Placed) byMoney(floor, side, quote)).order();
            assertThat(order.status()).isEqualTo(OrderStatus.FILLED);
            assertThat(order.filledLots()).isEqualTo(Decimals.parse(quantity, -3));
            assertThat(order.text("quoteOrderQty", "")).isEqualTo(quote);
            floor.restart();
            final PaperOrder again =
                    Objects.requireNonNull(floor.venue().orders().find(order.orderId()));
            assertThat(again.filledLots()).isEqualTo(order.filledLots());
        }
    }

    @Test
    void shouldRefuseWhatIsNoAmount() throws Exception {
        try (TestVenue floor = floor(Market.SPOT)) {
            assertThat(code(byMoney(floor, "BUY", "0"))).isEqualTo(-1130);
            assertThat(code(byMoney(floor, "BUY", "0.01"))).isEqualTo(-2010); // less than a lot
            assertThat(code(byMoney(floor, "BUY", "x"))).isEqualTo(-1100);
            assertThat(code(byMoney(floor, "BUY", "100", "quantity=1"))).isEqualTo(-1128);
            assertThat(code(floor.ask(
                            floor.venue().orderRequests()::place, "symbol=BTCUSDT", "side=BUY", "type=MARKET")))
                    .isEqualTo(-1102);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BUY, QUEUE, 100.00",
        "BUY, OPPONENT, 100.10",
        "SELL, QUEUE, 100.10",
        "SELL, OPPONENT, 100.00",
        "BUY, QUEUE_5, -5041",
        "BUY, OPPONENT_2, -5037",
        "BUY, BEST, -5037"
    })
    void shouldTakeItsPriceFromTheBook(String side, String place, String expected) throws Exception {
        try (TestVenue floor = floor(Market.USDM)) {
            final Outcome outcome = floor.ask(
                    floor.venue().orderRequests()::place,
                    "symbol=BTCUSDT",
                    "side=" + side,
                    "type=LIMIT",
                    "timeInForce=GTC",
                    "quantity=1",
                    "priceMatch=" + place);
            assertThat(
                            outcome instanceof Outcome.Placed placed
                                    ? floor.listing()
                                            .price(placed.order().terms().priceTicks())
                                    : Integer.toString(code(outcome)))
                    .isEqualTo(expected);
        }
    }

    @Test
    void shouldStayUntilItsDate() throws Exception {
        try (TestVenue floor = floor(Market.USDM)) {
            final long nowMs = floor.venue().time().epochMs();
            assertThat(code(floor.place("a", "BUY", "1", "90", "goodTillDate=" + (nowMs + 700_000))))
                    .isEqualTo(-1106);
            assertThat(code(untilDate(floor, nowMs + 500_000))).isEqualTo(-5040);
            final PaperOrder order = ((Outcome.Placed) untilDate(floor, nowMs + 700_000)).order();
            floor.pass(699_000);
            assertThat(order.status()).isEqualTo(OrderStatus.NEW);
            floor.pass(2_000);
            assertThat(order.expiryReason()).isEqualTo("GTD");
        }
    }

    private static Outcome untilDate(TestVenue floor, long dateMs) throws Refusal {
        return floor.ask(
                floor.venue().orderRequests()::place,
                "symbol=BTCUSDT",
                "side=BUY",
                "type=LIMIT",
                "timeInForce=GTD",
                "quantity=1",
                "price=90",
                "goodTillDate=" + dateMs);
    }

    @Test
    void shouldCoverSpotOrders() throws Exception {
        try (TestVenue floor = floor(Market.SPOT)) {
            floor.venue().checkFunds();
            assertThat(code(floor.place("a", "SELL", "1", "110"))).isEqualTo(-2010); // it has USDT only
            assertThat(code(floor.place("b", "BUY", "999", "101"))).isEqualTo(-2010);
            floor.placed("c", "BUY", "999", "100");
            assertThat(code(floor.place("d", "BUY", "1.001", "100"))).isEqualTo(-2010);
            assertThat(code(byMoney(floor, "BUY", "101"))).isEqualTo(-2010);
            byMoney(floor, "BUY", "100");
            floor.placed("e", "SELL", "0.999", "110");
            assertThat(code(floor.place("f", "SELL", "0.002", "110"))).isEqualTo(-2010);
        }
    }
}
