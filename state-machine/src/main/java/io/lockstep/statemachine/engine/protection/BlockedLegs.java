package io.lockstep.statemachine.engine.protection;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.HedgeLeg;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.hedge.Hedges;
import io.lockstep.statemachine.engine.market.InstrumentStatus;
import io.lockstep.statemachine.engine.risk.RiskScope;

/** Finds each {@link BlockedLeg} in the engine's state. */
public final class BlockedLegs {
    private BlockedLegs() {}

    /** The blocked legs that hold something. It allocates, so it is for queries and readers. */
    public static Slots<BlockedLeg> list(EngineState state) {
        final Slots<BlockedLeg> found = new Slots<>();
        final Slots<HedgedPosition> positions = Hedges.list(state.shards());
        for (int i = 0; i < positions.end(); i++) {
            final HedgedPosition position = positions.get(i);
            for (HedgeLeg leg : new HedgeLeg[] {position.first(), position.second()}) {
                final RejectReason reason = reason(state, position.ownerId(), leg.shard());
                if (reason != RejectReason.NONE && !leg.isFlat()) {
                    found.add(new BlockedLeg(position.ownerId(), leg.shard().shardId(), reason));
                }
            }
        }
        return found;
    }

    /** NONE if the leg is not blocked. The reasons that also block a forced exit come first. */
    public static RejectReason reason(EngineState state, int ownerId, Shard shard) {
        if (!shard.account().isLeased()) {
            return RejectReason.NO_GATEWAY;
        } else if (shard.account().hasKillFile(shard.shardId())
                || shard.account().isRefused()) {
            return RejectReason.GATEWAY_BLOCKED;
        } else if (shard.instrument().status() != InstrumentStatus.TRADING) {
            return RejectReason.INSTRUMENT_CLOSED;
        } else if (shard.inDoubt() > 0) {
            return RejectReason.SHARD_IN_DOUBT;
        }
        for (RiskScope scope : state.scopes().of(shard, ownerId)) {
            if (scope.suspendsExits()
                    || (scope.isRecovering()
                            && state.recovery().awaitsComparison(shard.account().accountId()))) {
                return RejectReason.HALTED;
            }
        }
        return Protection.hasStalePrices(shard, state.clock().nowNs()) ? RejectReason.STALE_BOOK : RejectReason.NONE;
    }
}
