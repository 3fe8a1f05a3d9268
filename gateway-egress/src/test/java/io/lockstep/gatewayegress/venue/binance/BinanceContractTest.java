package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayegress.venue.contract.VenueContract;
import org.junit.jupiter.api.Nested;

final class BinanceContractTest {
    @Nested
    final class Spot extends VenueContract {
        Spot() {
            super(VenueRegistry.exchange(Venue.BINANCE_SPOT), Venue.BINANCE_SPOT, "BTCUSDT");
        }
    }

    @Nested
    final class Usdm extends VenueContract {
        Usdm() {
            super(VenueRegistry.exchange(Venue.BINANCE_USDM), Venue.BINANCE_USDM, "BTCUSDT");
        }
    }
}
