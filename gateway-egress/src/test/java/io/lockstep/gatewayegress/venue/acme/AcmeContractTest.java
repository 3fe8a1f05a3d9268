package io.lockstep.gatewayegress.venue.acme;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueMarket;
import io.lockstep.gatewayegress.venue.contract.TestVenue;
import io.lockstep.gatewayegress.venue.contract.VenueContract;
import java.nio.file.Path;
import java.util.List;

/** A third exchange, written from {@code ops/docs/development/add-a-venue.md}. It shares no code with the adapters of Binance and OKX. */
final class AcmeContractTest extends VenueContract {
    /** A test cannot add a constant to the message schema, so Acme borrows that of another spot market. */
    private static final Venue MARKET = Venue.OKX_SPOT;

    AcmeContractTest() {
        super(
                new Exchange("acme", "Acme", List.of(new VenueMarket(MARKET, VenueMarket.Kind.SPOT, "acme"))),
                MARKET,
                AcmeServer.SYMBOL);
    }

    @Override
    protected TestVenue start(Path directory) {
        return new AcmeServer();
    }
}
