package io.lockstep.cell.audit;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyRegistry;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.Signal;
import io.lockstep.statemachine.hosting.SignalTrace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Why strategies did not trade: how far each came, from news of the market to an order. */
public final class QuietStrategies implements SignalTrace {
    /** How far one came. */
    private static final class Way {
        private long told;
        private long wanted;
        private long carriedOut;
        private final Map<RejectReason, Long> closed = new TreeMap<>();
        private final Map<RejectReason, Long> refused = new TreeMap<>();
        private final Map<String, Reason> reasons = new LinkedHashMap<>();
        private final Map<String, Signal> signals = new LinkedHashMap<>();
        private @Nullable RuntimeException thrown;
    }

    /** What a strategy said last that it looked at. */
    private record Reason(long value, long threshold) {}

    private final Map<Integer, Way> ways = new TreeMap<>();

    private Way way(int strategyId) {
        return ways.computeIfAbsent(strategyId, id -> new Way());
    }

    @Override
    public void onMarket(int strategyId, int shardId, StrategyState state, RejectReason closed) {
        final Way way = way(strategyId);
        if (state == StrategyState.RUNNING) {
            way.told++;
            if (closed != RejectReason.NONE) {
                way.closed.merge(closed, 1L, Long::sum);
            }
        }
    }

    @Override
    public void onReason(int strategyId, String name, long value, long threshold) {
        way(strategyId).reasons.put(name, new Reason(value, threshold));
    }

    @Override
    public void onSignal(int strategyId, int shardId, String name, double value, Relation relation, double threshold) {
        way(strategyId).signals.put(name, new Signal(name, value, relation, threshold));
    }

    @Override
    public void onThrown(int strategyId, RuntimeException thrown) {
        way(strategyId).thrown = thrown;
    }

    @Override
    public void onDecided(Proposal proposal, RejectReason reason) {
        final Way way = way(proposal.strategyId());
        way.wanted++;
        if (reason == RejectReason.NONE) {
            way.carriedOut++;
        } else {
            way.refused.merge(reason, 1L, Long::sum);
        }
    }

    /** A line for each strategy of which no order was carried out. */
    List<String> lines(StrategyRegistry strategies) {
        final List<String> lines = new ArrayList<>();
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot slot = strategies.find(id);
            if (slot != null && way(id).carriedOut == 0) {
                lines.add(slot.name() + " sent no order: "
                        + why(way(id), slot.context().shard().instrument()));
            }
        }
        return lines;
    }

    private static String why(Way way, Instrument instrument) {
        final RuntimeException thrown = way.thrown;
        if (thrown != null) {
            final StackTraceElement[] stack = thrown.getStackTrace();
            return "it was stopped because it threw " + thrown + (stack.length == 0 ? "" : " at " + stack[0]);
        } else if (way.told == 0) {
            return "it received no market data while it ran";
        } else if (way.wanted > 0) {
            return String.format("all %,d proposed orders were rejected: %s", way.wanted, counts(way.refused));
        }
        final String reasons = way.reasons.entrySet().stream()
                        .map(reason -> reason.getKey() + " was "
                                + UnitWords.of(
                                        reason.getKey(), reason.getValue().value(), instrument)
                                + " and had to reach "
                                + UnitWords.of(
                                        reason.getKey(), reason.getValue().threshold(), instrument))
                        .collect(Collectors.joining(", "))
                + way.signals.values().stream().map(Signal::sentence).collect(Collectors.joining(", "));
        return String.format("it received %,d market events and proposed no order", way.told)
                + (reasons.isEmpty() ? "" : ". Most recently, " + reasons)
                + (way.closed.isEmpty() ? "" : ". At times, orders would have been rejected: " + counts(way.closed));
    }

    private static String counts(Map<RejectReason, Long> reasons) {
        return reasons.entrySet().stream()
                .map(reason -> reason.getKey().meaning() + " (" + reason.getValue() + " times)")
                .collect(Collectors.joining(", "));
    }
}
