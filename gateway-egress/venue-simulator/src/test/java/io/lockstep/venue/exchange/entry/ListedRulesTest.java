package io.lockstep.venue.exchange.entry;

import static io.lockstep.venue.exchange.TestVenue.code;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.venue.exchange.TestVenue;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueLimits;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.service.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What exchangeInfo says of a symbol, its orders are judged by. */
final class ListedRulesTest {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    @TempDir
    private Path directory;

    private TestVenue floor(Market market, FeedTerms terms) throws IOException {
        return new TestVenue(market, terms, directory, "1000000");
    }

    /** Prices up to five times the market, and down to a fifth of it; orders up to 9000 USDT. */
    private static FeedTerms terms(Market market, InstrumentStatus status, long bandUpPpm, long bandDownPpm) {
        return new FeedTerms(
                status,
                "USDT",
                market == Market.SPOT ? 900_000_000_000L : 0,
                FeedTerms.AMOUNTS,
                bandUpPpm,
                bandDownPpm,
                0,
                0,
                market == Market.SPOT ? 0 : FeedTerms.EIGHT_HOURS_NS,
                0);
    }

    private static String refusal(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused
                ? refused.error().code() + " " + refused.error().message()
                : "taken";
    }

    @ParameterizedTest
    @EnumSource(
            value = InstrumentStatus.class,
            names = {"CANCEL_ONLY", "CLOSED"})
    void shouldTakeNoOrderWhereTheMarketIsClosed(InstrumentStatus status) throws Exception {
        try (TestVenue spot = floor(Market.SPOT, terms(Market.SPOT, status, 0, 0))) {
            assertThat(refusal(spot.place("a", "BUY", "1", "100"))).isEqualTo("-1013 Market is closed.");
            assertThat(spot.listing().status()).isEqualTo(status == InstrumentStatus.CLOSED ? "BREAK" : "CANCEL_ONLY");
        }
        try (TestVenue usdm = floor(Market.USDM, terms(Market.USDM, status, 0, 0))) {
            assertThat(code(usdm.place("a", "BUY", "1", "100"))).isEqualTo(-4141);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BUY, 1.62, -1013 Filter failure: PERCENT_PRICE_BY_SIDE",
        "BUY, 1.63, taken",
        "SELL, 40.60, taken",
        "SELL, 40.61, -1013 Filter failure: PERCENT_PRICE_BY_SIDE",
        "BUY, 40.61, -1013 Filter failure: PERCENT_PRICE_BY_SIDE"
    })
    void shouldKeepSpotPricesNearTheAverage(String side, String price, String expected) throws Exception {
        try (TestVenue floor = floor(Market.SPOT, terms(Market.SPOT, InstrumentStatus.TRADING, 4_000_000, 800_000))) {
            floor.place("before", side, "1", price); // nothing has traded: nothing to judge by
            floor.trade(811, 5);
            floor.trade(813, 5);
            assertThat(refusal(floor.place("a", side, "1", price))).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BUY, 105.00, taken",
        "BUY, 105.01, -4016 Limit price can't be higher than 105.00.",
        "BUY, 1.00, taken",
        "SELL, 94.99, -4024 Limit price can't be lower than 95.00.",
        "SELL, 900.00, taken",
        "BUY, , taken",
        "SELL, , -4131 The counterparty's best price does not meet the PERCENT_PRICE filter limit."
    })
    void shouldKeepUsdmPricesNearTheMark(String side, String price, String expected) throws Exception {
        try (TestVenue floor = floor(Market.USDM, terms(Market.USDM, InstrumentStatus.TRADING, 50_000, 50_000))) {
            floor.mark(10_000);
            floor.book(9_400, 10_200);
            assertThat(refusal(floor.place("a", side, "0.01", price == null ? "" : price)))
                    .isEqualTo(expected);
        }
    }

    /** As between two recordings that lie far apart, or while the feed of marks stands still. */
    @ParameterizedTest
    @CsvSource({"4, -4131", "5, 0"})
    void shouldJudgeNothingByAnOldMark(int minutes, int expected) throws Exception {
        try (TestVenue floor = floor(Market.USDM, terms(Market.USDM, InstrumentStatus.TRADING, 50_000, 50_000))) {
            floor.mark(10_000);
            floor.pass(TimeUnit.MINUTES.toMillis(minutes));
            floor.book(20_000, 20_100);
            assertThat(code(floor.place("a", "BUY", "0.01", ""))).isEqualTo(expected);
        }
    }

    @Test
    void shouldKeepSpotOrdersWithinTheirSizeAndNumber() throws Exception {
        try (TestVenue floor = floor(Market.SPOT, terms(Market.SPOT, InstrumentStatus.TRADING, 0, 0))) {
            assertThat(refusal(floor.place("a", "BUY", "90.001", "100"))).isEqualTo("-1013 Filter failure: NOTIONAL");
            floor.trade(10_000, 1);
            for (int i = 0; i < VenueLimits.OPEN_STOPS; i++) {
                assertThat(stop(floor)).isEqualTo("taken");
            }
            assertThat(stop(floor)).isEqualTo("-1013 Filter failure: MAX_NUM_ALGO_ORDERS");
        }
    }

    private static String stop(TestVenue floor) throws Refusal {
        return refusal(floor.ask(
                floor.venue().orderRequests()::place,
                "symbol=BTCUSDT",
                "side=BUY",
                "type=STOP_LOSS",
                "quantity=1",
                "stopPrice=101"));
    }

    @ParameterizedTest
    @CsvSource({"MARK_PRICE", "CONTRACT_PRICE", "''"})
    void shouldRefuseAStopThatIsPassed(String workingType) throws Exception {
        try (TestVenue floor = new TestVenue(directory, "1000")) {
            floor.mark(10_000);
            floor.trade(10_000, 1);
            final AlgoRequest place = AlgoRequest.PLACE;
            assertThat(code(floor.ask(
                            (caller, parameters, answer) ->
                                    floor.venue().orderRequests().algo(caller, place, parameters, answer),
                            "symbol=BTCUSDT",
                            "algoType=CONDITIONAL",
                            "type=STOP_MARKET",
                            "side=SELL",
                            "quantity=1",
                            "workingType=" + workingType,
                            "triggerPrice=100.01")))
                    .isEqualTo(-2021);
        }
    }

    /** The first time that is announced may tell already; two of them always do. */
    @ParameterizedTest
    @CsvSource({"8, 8, 16", "4, 4, 8", "8, 16, 24", "4, 16, 20", "1, 8, 9", "2, 22, 24", "1, 3, 4"})
    void shouldTellHowOftenFundingIsPaid(long everyHours, long firstHour, long secondHour) throws Exception {
        try (TestVenue floor = new TestVenue(directory, "1000")) {
            floor.mark(10_000, firstHour * HOUR_NS);
            floor.mark(10_000, firstHour * HOUR_NS);
            floor.mark(10_000, secondHour * HOUR_NS);
            assertThat(floor.venue().funding().intervalNs(floor.listing())).isEqualTo(everyHours * HOUR_NS);
        }
        try (TestVenue floor = new TestVenue(directory.resolve("another"), "1000")) {
            floor.mark(10_000, 4 * HOUR_NS);
            assertThat(floor.venue().funding().intervalNs(floor.listing())).isEqualTo(4 * HOUR_NS);
        }
    }

    @Test
    void shouldTellWhenAnAccountGotItsBalances() throws Exception {
        try (TestVenue floor = new TestVenue(directory, "1000")) {
            assertThat(floor.account().updatedMs(Market.USDM)).isPositive();
            assertThat(floor.account().updatedMs(Market.SPOT)).isPositive();
        }
    }
}
