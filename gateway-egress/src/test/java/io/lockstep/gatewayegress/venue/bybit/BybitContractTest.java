package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayegress.venue.contract.VenueContract;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class BybitContractTest {
    @Nested
    final class Spot extends VenueContract {
        Spot() {
            super(VenueRegistry.exchange(Venue.BYBIT_SPOT), Venue.BYBIT_SPOT, "BTCUSDT");
        }
    }

    @Nested
    final class Linear extends VenueContract {
        Linear() {
            super(VenueRegistry.exchange(Venue.BYBIT_LINEAR), Venue.BYBIT_LINEAR, "BTCUSDT");
        }
    }
}
