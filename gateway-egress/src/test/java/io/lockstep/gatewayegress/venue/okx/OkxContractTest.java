package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayegress.venue.contract.VenueContract;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The paper venue has no dated futures, so OKX_FUTURES is covered only by the scripted tests. */
@Tag("slow")
final class OkxContractTest {
    @Nested
    final class Spot extends VenueContract {
        Spot() {
            super(VenueRegistry.exchange(Venue.OKX_SPOT), Venue.OKX_SPOT, "BTC-USDT");
        }
    }

    @Nested
    final class Swap extends VenueContract {
        Swap() {
            super(VenueRegistry.exchange(Venue.OKX_SWAP), Venue.OKX_SWAP, "BTC-USDT-SWAP");
        }
    }
}
