package io.lockstep.events.decode;

import io.lockstep.events.Decision;
import io.lockstep.events.EventKind;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.SignalTrace;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects an entry's decisions from the strategy trace. They are not outputs, so they are emitted when the entry ends. */
final class DecisionEvents implements SignalTrace {
    private final Directory directory;
    private final EventOutput out;
    private final List<StrategyTrace> traces = new ArrayList<>();
    private final List<Decision> decisions = new ArrayList<>();

    /** @param next also receives the trace, because an engine has only one */
    DecisionEvents(Directory directory, EventOutput out, @Nullable StrategyTrace next) {
        this.directory = directory;
        this.out = out;
        if (next != null) {
            add(next);
        }
    }

    void add(StrategyTrace trace) {
        traces.add(trace);
    }

    @Override
    public void onDecided(Proposal proposal, RejectReason reason) {
        if (out.wants(EventKind.DECISION) && proposal.kind() != Proposal.Kind.EXIT) {
            final Instrument instrument = proposal.shard().instrument();
            decisions.add(new Decision(
                    out.header(EventOutput.DECISION_INDEX + decisions.size()),
                    proposal.kind(),
                    proposal.orderId(),
                    directory.shard(proposal.shard().shardId()),
                    directory.optionalStrategy(proposal.strategyId()),
                    proposal.side(),
                    EngineUnits.optionalPrice(instrument, proposal.priceTicks()),
                    EngineUnits.quantity(instrument, proposal.quantityLots()),
                    EngineEnums.unlessNone(reason)));
        }
        for (final StrategyTrace next : traces) {
            next.onDecided(proposal, reason);
        }
    }

    @Override
    public void onMarket(int strategyId, int shardId, StrategyState state, RejectReason closed) {
        for (final StrategyTrace next : traces) {
            next.onMarket(strategyId, shardId, state, closed);
        }
    }

    @Override
    public void onReason(int strategyId, String name, long value, long threshold) {
        for (final StrategyTrace next : traces) {
            next.onReason(strategyId, name, value, threshold);
        }
    }

    @Override
    public void onSignal(int strategyId, int shardId, String name, double value, Relation relation, double threshold) {
        for (final StrategyTrace next : traces) {
            if (next instanceof SignalTrace signals) {
                signals.onSignal(strategyId, shardId, name, value, relation, threshold);
            }
        }
    }

    @Override
    public void onBotParameter(int strategyId, long epoch, String assignment) {
        for (final StrategyTrace next : traces) {
            if (next instanceof SignalTrace signals) {
                signals.onBotParameter(strategyId, epoch, assignment);
            }
        }
    }

    @Override
    public void onLog(int strategyId, int shardId, String message) {
        for (final StrategyTrace next : traces) {
            next.onLog(strategyId, shardId, message);
        }
    }

    @Override
    public void onThrown(int strategyId, RuntimeException thrown) {
        for (final StrategyTrace next : traces) {
            next.onThrown(strategyId, thrown);
        }
    }

    void endEntry() {
        if (!decisions.isEmpty()) {
            decisions.forEach(out::emit);
            decisions.clear();
        }
    }
}
