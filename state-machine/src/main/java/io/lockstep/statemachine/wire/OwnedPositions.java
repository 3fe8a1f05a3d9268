package io.lockstep.statemachine.wire;

import io.lockstep.codecs.outbox.OwnedPositionInfoDecoder;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.StopState;

/** Decodes and describes an owner's position, in the same words for logs, alerts and commands. */
public final class OwnedPositions {
    private OwnedPositions() {}

    public static OwnedPosition decode(OwnedPositionInfoDecoder m) {
        return new OwnedPosition(
                m.shardId(),
                m.strategyId(),
                m.positionLots(),
                m.stopTicks(),
                StopState.values()[m.stopState()],
                m.hasStalePrices() != 0);
    }

    public static String owner(Names names, OwnedPosition position) {
        return owner(names, position.strategyId());
    }

    static String owner(Names names, int strategyId) {
        return strategyId == SyntheticOrder.NO_STRATEGY ? OwnedPosition.UNASSIGNED : names.strategy(strategyId);
    }

    public static String text(Names names, OwnedPosition position) {
        final int id = position.shardId();
        return text(
                names.shard(id),
                owner(names, position),
                names.quantity(id, position.lots()),
                position.stopTicks() == 0 ? "" : names.price(id, position.stopTicks()),
                position.state());
    }

    /** @param stop empty without a price */
    public static String text(String shard, String owner, String quantity, String stop, StopState state) {
        final String label = state == StopState.UNOWNED && stop.isEmpty() ? "no stop," : ("stop " + stop).strip();
        return quantity + " on " + shard + " (" + owner + "), "
                + (state == StopState.NONE ? "no stop" : label + " " + state)
                + (state.isUnprotected() ? ": " + state.meaning() : "");
    }
}
