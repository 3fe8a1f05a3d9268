package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.contract.SessionRig;
import io.lockstep.gatewayegress.venue.contract.TestLoop;
import io.lockstep.gatewayegress.venue.contract.TestVenue;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.json.JSONObject;

/** The paper venue, and an OKX session with it. */
final class PaperOkx extends SessionRig {
    private final TestLoop loop;
    private final TestVenue venue;

    PaperOkx(Path directory, Venue kind, String... settings) throws IOException {
        final TestLoop loop = new TestLoop();
        final TestVenue venue = TestVenue.paper(directory, settings);
        super(loop, VenueAdapter.of(kind), venue.url(), shard(kind), Duration.ofSeconds(1));
        this.loop = loop;
        this.venue = venue;
        loop.add(venue::poll);
        open();
    }

    private static VenueShard shard(Venue kind) {
        return kind == Venue.OKX_SPOT
                ? new VenueShard(0, 0, kind, "BTC-USDT", -2, -5, PositionSide.NET, "BTC", "USDT", "USDT", 0)
                : new VenueShard(0, 0, kind, "BTC-USDT-SWAP", -1, -1, PositionSide.NET, "BTC", "USDT", "USDT", 0);
    }

    /** @param side bid or ask */
    long bestTicks(String side) {
        final URI ticker = venue.url().resolve("/api/v5/market/ticker?instId=" + shard.symbol());
        return new JSONObject(loop.get(ticker, Map.of()).body())
                .getJSONArray("data")
                .getJSONObject(0)
                .getBigDecimal(side + "Px")
                .movePointLeft(shard.priceExponent())
                .longValueExact();
    }

    @Override
    public void close() {
        super.close();
        loop.close();
        venue.close();
    }
}
