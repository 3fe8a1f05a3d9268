package io.lockstep.venue.exchange.entry;

import static io.lockstep.venue.exchange.TestVenue.code;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.gatewayingress.feed.FeedFilters;
import io.lockstep.gatewayingress.feed.FeedFilters.AccountCaps;
import io.lockstep.gatewayingress.feed.FeedFilters.MarketOrders;
import io.lockstep.gatewayingress.feed.FeedFilters.SideBands;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.venue.exchange.TestVenue;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.service.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Binance's symbol filters beyond steps and sizes, in a market at 100. */
final class FiltersTest {
    private static final FeedFilters NONE = FeedFilters.NONE;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    /** The maximum notional is 20,000. */
    private TestVenue open(Market market, long bandPpm, FeedFilters filters) throws IOException {
        final FeedTerms terms = new FeedTerms(
                InstrumentStatus.TRADING, "USDT", 2_000_000_000_000L, FeedTerms.AMOUNTS, bandPpm, bandPpm, 0, 0, 0, 0);
        final TestVenue floor = new TestVenue(market, terms, directory, "1000000");
        floor.filters(filters);
        floor.book(9_999, 10_000);
        floor.trade(10_000, 1);
        return floor;
    }

    private static String result(Outcome outcome) {
        return outcome instanceof Outcome.Refused(var error)
                ? error.code() == -1013 ? error.message().replace("Filter failure: ", "") : "" + error.code()
                : "accepted";
    }

    @ParameterizedTest
    @CsvSource({
        "USDM, 120, '', accepted",
        "USDM, 121, '', -4005",
        "USDM, 121, 99.00, accepted",
        "USDM, 0.002, '', -4004",
        "USDM, 0.005, '', -4023",
        "USDM, 1, 49.99, -4013",
        "USDM, 1, 150.01, -4002",
        "SPOT, 121, '', MARKET_LOT_SIZE",
        "SPOT, 0.002, '', MARKET_LOT_SIZE",
        "SPOT, 0.005, 99.00, accepted",
        "SPOT, 1, 50.00, accepted",
        "SPOT, 1, 49.99, PRICE_FILTER",
        "SPOT, 1, 150.01, PRICE_FILTER",
    })
    void shouldApplyPriceBoundsAndMarketLotSize(Market market, String quantity, String price, String expected)
            throws Exception {
        final MarketOrders lots = new MarketOrders(4, 120_000, 2, true, false);
        try (TestVenue floor = open(market, 0, new FeedFilters(5_000, 15_000, lots, NONE.sideBands(), NONE.caps()))) {
            assertThat(result(floor.place("a", "BUY", quantity, price))).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, NOTIONAL", "false, accepted"})
    void shouldApplyTheMaximumNotionalToMarketOrdersIfListed(boolean applies, String expected) throws Exception {
        final MarketOrders lots = new MarketOrders(0, 0, 0, true, applies);
        try (TestVenue floor = open(Market.SPOT, 0, new FeedFilters(0, 0, lots, NONE.sideBands(), NONE.caps()))) {
            assertThat(result(floor.place("a", "BUY", "201", ""))).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BUY, 121.00, -1013",
        "BUY, 20.00, 0",
        "BUY, 19.00, -1013",
        "SELL, 79.00, -1013",
        "SELL, 500.00, 0",
        "SELL, 501.00, -1013"
    })
    void shouldGiveEachSideItsOwnBand(String side, String price, int expected) throws Exception {
        final SideBands bands = new SideBands(200_000, 800_000, 4_000_000, 200_000);
        try (TestVenue floor =
                open(Market.SPOT, 4_000_000, new FeedFilters(0, 0, NONE.marketOrders(), bands, NONE.caps()))) {
            assertThat(code(floor.place("a", side, "1", price))).isEqualTo(expected);
        }
    }

    @Test
    void shouldCapOpenOrdersAndThePosition() throws Exception {
        final AccountCaps caps = new AccountCaps(2, 0, 0, 10_000);
        try (TestVenue floor =
                open(Market.SPOT, 0, new FeedFilters(0, 0, NONE.marketOrders(), NONE.sideBands(), caps))) {
            floor.placed("a", "BUY", "4", "");
            floor.placed("b", "BUY", "4", "90.00");
            assertThat(result(floor.place("c", "BUY", "2.001", "90.00"))).isEqualTo("MAX_POSITION");
            floor.placed("d", "BUY", "2", "90.00");
            assertThat(result(floor.place("e", "SELL", "1", "110.00"))).isEqualTo("MAX_NUM_ORDERS");
        }
    }
}
