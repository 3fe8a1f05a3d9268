package io.lockstep.gatewayegress.outbox;

import io.lockstep.codecs.outbox.LeaseShardDecoder;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import org.jspecify.annotations.Nullable;

/**
 * A shard as the gateway must know it: how to speak of it at the venue, and what it changes there.
 *
 * @param positionSide which of the instrument's positions it trades
 * @param settleAsset of profit and loss
 * @param lastTradeId its trades up to this one need not be read; of those behind it the engine knows which it applied
 */
public record VenueShard(
        int shardId,
        int instrumentId,
        Venue venue,
        String symbol,
        int priceExponent,
        int quantityExponent,
        PositionSide positionSide,
        String baseAsset,
        String quoteAsset,
        String settleAsset,
        long lastTradeId) {

    /** As the engine tells it to who acts for its account. */
    public static VenueShard of(LeaseShardDecoder message) {
        return new VenueShard(
                message.shardId(),
                message.instrumentId(),
                message.venue(),
                message.symbol(),
                message.priceExponent(),
                message.quantityExponent(),
                message.positionSide(),
                message.baseAsset(),
                message.quoteAsset(),
                message.settleAsset(),
                message.lastTradeId());
    }

    /** Whether trade ids are unordered, so that fills are read by time: {@code lastTradeId} is then a venue time in nanoseconds. */
    public boolean hasTextIds() {
        return io.lockstep.statemachine.engine.market.Venue.valueOf(venue.name())
                .hasTextIds();
    }

    /** Whether its trades are exchanges of one asset for another; otherwise they change a position. */
    public boolean isSpot() {
        return VenueRegistry.isSpot(venue);
    }

    /** Parses a venue's name of a position side, in any case. Anything but long and short is one-way mode. */
    public static PositionSide positionSide(@Nullable String name) {
        if ("long".equalsIgnoreCase(name)) {
            return PositionSide.LONG;
        }
        return "short".equalsIgnoreCase(name) ? PositionSide.SHORT : PositionSide.NET;
    }
}
