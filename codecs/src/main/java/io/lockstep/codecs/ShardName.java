package io.lockstep.codecs;

import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import java.util.Locale;

/** The name of a shard in commands and output: {@code BTCUSDT.spot#0}. */
public final class ShardName {
    private ShardName() {}

    public static String of(Venue venue, String symbol, PositionSide side, int accountId) {
        return VenueRegistry.instrumentName(venue, symbol)
                + (side == PositionSide.NET ? "" : "." + side.name().toLowerCase(Locale.ROOT)) + "#" + accountId;
    }
}
