package io.lockstep.statemachine.wire;

import io.lockstep.codecs.outbox.OwnedPositionInfoDecoder;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.Backstop;
import io.lockstep.statemachine.engine.protection.BackstopState;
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
                m.hasStalePrices() != 0,
                m.hasKillFile() != 0,
                new Backstop(BackstopState.values()[m.backstopState()], m.backstopTicks(), m.backstopLots()));
    }

    public static String owner(Names names, OwnedPosition position) {
        return position.strategyId() == OwnedPosition.WALLET_ID ? "unowned coins" : owner(names, position.strategyId());
    }

    static String owner(Names names, int strategyId) {
        return strategyId == SyntheticOrder.NO_STRATEGY ? OwnedPosition.UNASSIGNED : names.strategy(strategyId);
    }

    public static String text(Names names, OwnedPosition position) {
        final int id = position.shardId();
        return text(
                        names.shard(id),
                        owner(names, position),
                        names.coins(id, position.lots()),
                        position.stopTicks() == 0 ? "" : names.price(id, position.stopTicks()),
                        position.state())
                + backstopText(
                        position.backstop().state(),
                        names.coins(id, position.backstop().lots()),
                        names.price(id, position.backstop().ticks()));
    }

    /** @param stop empty without a price */
    public static String text(String shard, String owner, String quantity, String stop, StopState state) {
        final String label = state == StopState.UNOWNED && stop.isEmpty() ? "no stop," : ("stop " + stop).strip();
        return quantity + " on " + shard + " (" + owner + "), "
                + (state == StopState.NONE ? "no stop" : label + " " + state)
                + (state.isUnprotected() ? ": " + state.meaning() : "");
    }

    /** The end of a position's line; empty without backstops. */
    public static String backstopText(BackstopState state, String quantity, String price) {
        return switch (state) {
            case NONE -> "";
            case CONFIRMED -> "; backstop " + price;
            case PARTIAL -> "; backstop " + price + " for only " + quantity;
            case MISSING, FAILING -> "; backstop " + state;
        };
    }
}
