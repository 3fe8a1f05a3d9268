package io.lockstep.archivetools.silence;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.why.CheckWords;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.risk.Check;
import io.lockstep.statemachine.engine.risk.RiskTrace;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.Signal;
import io.lockstep.statemachine.hosting.SignalTrace;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds for each period in which a strategy did nothing what held it, by replaying the log. */
public final class WhyNot implements Watcher, RiskTrace, SignalTrace {
    private final Map<Integer, Watched> strategies = new TreeMap<>();
    private final long from;
    private final long periodNs;
    private @Nullable Playhead playhead;
    private @Nullable Shard checked;
    private String numbers = "";
    private long periodBegin;

    private WhyNot(long from, Duration period) {
        this.from = from;
        periodNs = period.toNanos();
    }

    /**
     * All strategies that there are at the end, in the order of their numbers.
     *
     * @param from behind this position of the log
     * @param to up to this one
     * @param period a minute, say
     */
    public static Collection<Activity> of(History history, long from, long to, Duration period) throws IOException {
        final WhyNot watcher = new WhyNot(from, period);
        history.before(from, watcher).moveTo(to);
        return watcher.finish();
    }

    private List<Activity> finish() {
        if (playhead != null && playhead.position() > from) {
            closePeriod();
        }
        return strategies.values().stream().map(Watched::finish).toList();
    }

    @Override
    public void onBegin(Playhead at) {
        playhead = at;
        at.host().attach((RiskTrace) this);
        at.host().attach((StrategyTrace) this);
    }

    @Override
    public void onEntry(Playhead at) {
        if (at.position() <= from || at.timeNs() == 0) {
            return;
        }
        if (periodBegin == 0) {
            periodBegin = at.timeNs() - at.timeNs() % periodNs;
        }
        while (at.timeNs() >= periodBegin + periodNs) {
            closePeriod();
            periodBegin += periodNs;
        }
    }

    private void closePeriod() {
        for (int id = 0; id < at().state().strategies().end(); id++) {
            final Watched strategy = find(id);
            if (strategy != null) {
                strategy.close(periodBegin, periodBegin + periodNs);
            }
        }
    }

    private Playhead at() {
        if (playhead == null) {
            throw new IllegalStateException("internal error: why-not is used outside a replay");
        }
        return playhead;
    }

    private SyntheticOrders orders() {
        return at().state().orders();
    }

    /** Null for operators' orders, and for what is before the time that was asked for. */
    private @Nullable Watched find(int strategyId) {
        final StrategySlot slot = at().state().strategies().find(strategyId);
        return slot == null || at().position() <= from
                ? null
                : strategies.computeIfAbsent(strategyId, _ -> new Watched(slot)).following(slot);
    }

    @Override
    public void onMarket(int strategyId, int shardId, StrategyState state, RejectReason closed) {
        final Watched strategy = find(strategyId);
        if (strategy != null) {
            strategy.look(state, closed, orders());
        }
    }

    @Override
    public void onReason(int strategyId, String name, long value, long threshold) {
        final Watched strategy = find(strategyId);
        if (strategy != null) {
            strategy.said(name, value, threshold, at().timeNs());
        }
    }

    @Override
    public void onSignal(int strategyId, int shardId, String name, double value, Relation relation, double threshold) {
        final Watched strategy = find(strategyId);
        if (strategy != null) {
            strategy.signalled(
                    shardId == Shard.NONE ? "" : " on " + at().names().shard(shardId),
                    new Signal(name, value, relation, threshold),
                    at().timeNs());
        }
    }

    @Override
    public void onLog(int strategyId, int shardId, String message) {
        final Watched strategy = find(strategyId);
        if (strategy != null) {
            strategy.signalled(
                    shardId == Shard.NONE ? "" : " on " + at().names().shard(shardId),
                    new Signal(message, 0, null, 0),
                    at().timeNs());
        }
    }

    @Override
    public void onOrder(int shardId, int strategyId, long quantityLots) {
        checked = at().state().shards().find(shardId);
        numbers = "";
    }

    @Override
    public void onCheck(Check check, Scope scope, long observed, long allowed, boolean passed) {
        if (!passed && checked != null) {
            final var failed = CheckWords.of(check, scope, observed, allowed, false, checked);
            numbers = " (" + failed.observed() + ", allowed " + failed.allowed() + ")";
        }
    }

    @Override
    public void onDecided(Proposal proposal, RejectReason reason) {
        final Watched strategy = find(proposal.strategyId());
        if (strategy != null) {
            strategy.decided(reason, numbers);
        }
        numbers = "";
    }

    @Override
    public void onThrown(int strategyId, RuntimeException thrown) {
        final Watched strategy = find(strategyId);
        if (strategy != null) {
            strategy.threw(thrown);
        }
    }
}
