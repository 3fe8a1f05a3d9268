package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import org.jspecify.annotations.Nullable;

/** Where strategies are shown to whoever wants to know why. Without a trace each call costs one look. */
public final class StrategyTraces {
    /** Why any order of a strategy would be refused on a shard now; NONE where it would not. */
    interface Gate {
        RejectReason closed(Shard shard, int strategyId);
    }

    private @Nullable StrategyTrace trace;
    private @Nullable Gate gate;

    void attach(StrategyTrace newTrace, Gate newGate) {
        trace = newTrace;
        gate = newGate;
    }

    /** Null in a live cell. */
    public @Nullable StrategyTrace trace() {
        return trace;
    }

    void market(StrategySlot slot, Shard shard) {
        if (trace != null && gate != null) {
            final int strategyId = slot.strategyId();
            trace.onMarket(strategyId, shard.shardId(), slot.state(), gate.closed(shard, strategyId));
        }
    }

    void reason(int strategyId, String name, long value, long threshold) {
        if (trace != null) {
            trace.onReason(strategyId, name, value, threshold);
        }
    }

    void thrown(int strategyId, RuntimeException thrown) {
        if (trace != null) {
            trace.onThrown(strategyId, thrown);
        }
    }

    void decided(Proposal proposal, RejectReason reason) {
        if (trace != null) {
            trace.onDecided(proposal, reason);
        }
    }
}
