package io.lockstep.venue;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KnownInstrumentsTest {
    @TempDir
    private Path directory;

    /** With a tick of 0.000000001 and a lot of 0.1 contracts. */
    private static FeedInstrument swap(int id, String coin, long coinsPerContract) {
        final FeedTerms terms = new FeedTerms(
                InstrumentStatus.TRADING,
                "USDT",
                0,
                coinsPerContract * FeedTerms.AMOUNTS,
                0,
                0,
                0,
                0,
                FeedTerms.EIGHT_HOURS_NS,
                0);
        return new FeedInstrument(
                id,
                Venue.OKX_SWAP,
                InstrumentKind.LINEAR_PERPETUAL,
                coin + "-USDT-SWAP",
                coin,
                "USDT",
                -9,
                -1,
                1,
                1,
                1,
                1_000_000_000,
                0,
                terms);
    }

    @Test
    void shouldValueContractsOfTenMillionCoins() throws IOException {
        final Listing pepe = Listings.withRoom(
                        new KnownInstruments(directory).updateSupported(List.of(swap(0, "PEPE", 10_000_000))))
                .all()
                .getFirst();
        final long lots = pepe.lotsOfSource(25_001);

        assertThat(pepe.quantity(lots)).isEqualTo("25001000000");
        assertThat(pepe.notionalUnits(4_001, lots)).as("100,029.001 USDT").isEqualTo(10_002_900_100_000L);
        assertThat(pepe.averageTicks(10_002_900_100_000L, lots)).isEqualTo(4_001);
    }

    @Test
    void shouldTakeOkxPairsWithAnyQuoteAsset() {
        assertThat(VenueConfig.symbols(
                        "okx", List.of("spot:BTCUSDT", "spot:LTC-OKB", "usdm:EWJ-USD_UM-SWAP", "ETHUSDT-SWAP")))
                .map(InstrumentKey::symbol)
                .containsExactly("BTC-USDT", "LTC-OKB", "EWJ-USD_UM-SWAP", "ETH-USDT-SWAP");
    }

    @Test
    void shouldSkipAnUnsupportedInstrumentAndNotReuseItsId() throws IOException {
        new KnownInstruments(directory).updateSupported(List.of(swap(0, "OLD", 10)));
        final List<FeedInstrument> listed =
                new KnownInstruments(directory).updateSupported(List.of(swap(0, "DOGE", 1_000), swap(1, "ODD", 25)));

        assertThat(listed)
                .map(each -> each.instrumentId() + " " + each.symbol())
                .containsExactly("0 DOGEUSDT", "2 OLDUSDT");
    }
}
