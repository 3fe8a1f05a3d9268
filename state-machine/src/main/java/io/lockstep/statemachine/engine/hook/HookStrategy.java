package io.lockstep.statemachine.engine.hook;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.PortfolioListener;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import org.jspecify.annotations.Nullable;

/** A portfolio strategy whose targets arrive as signals. Their order is part of the replicated state, so no sender needs to remember it. */
public final class HookStrategy implements Strategy, PortfolioListener {
    public static final String KIND = "hook";
    public static final String MAX_POSITION = "maxPositionUnits";

    private static final long SECOND_NS = 1_000_000_000L;
    private static final long MAX_CLOCK_SKEW_NS = 2 * SECOND_NS;
    private static final long MAX_UNITS = 1_000_000_000_000_000_000L;

    private final StrategyContext context;
    private final StrategyPortfolio portfolio;
    private final Parameter maxPositionUnits;
    private final Parameter maxSignalAgeNs;
    private final long[] earliestNs;

    /** One block for each leg, so that a definition with other shards inherits the right ones. */
    private final long[][] lastSignalNs;

    /** @throws IllegalArgumentException if the shards cannot form a portfolio */
    public HookStrategy(StrategyContext context) {
        this.context = context;
        portfolio = context.host().open(context.parameter("capital:dec", 0, 0, MAX_UNITS), this);
        maxPositionUnits = context.parameter(MAX_POSITION, 0, 0, MAX_UNITS);
        maxSignalAgeNs = context.parameter("maxSignalAgeNs", 30 * SECOND_NS, SECOND_NS, 3_600 * SECOND_NS);
        earliestNs = portfolio.blocks().declare("the time of the earliest valid signal", 1);
        lastSignalNs = new long[portfolio.legs().length][];
        for (PortfolioLeg leg : portfolio.legs()) {
            lastSignalNs[leg.index()] = portfolio
                    .blocks()
                    .declare("the last signal on shard " + leg.shard().shardId(), 1);
        }
    }

    /** Null for no strategy, or for one that is not a hook. */
    public static @Nullable HookStrategy of(@Nullable StrategySlot slot) {
        return slot != null && slot.strategy() instanceof HookStrategy hook ? hook : null;
    }

    /** The largest value of a target on one shard, in the settlement asset. */
    public long maxPositionUnits() {
        return maxPositionUnits.get();
    }

    /** Uses up a signal's time. A signal that a later check rejects therefore cannot trade when it is repeated. */
    RejectReason admit(PortfolioLeg leg, long timeNs) {
        final long[] lastNs = lastSignalNs[leg.index()];
        if (portfolio.wallNs() < context.nowNs()) { // these may be from the wrong clock
            earliestNs[0] = Math.min(earliestNs[0], portfolio.wallNs() + MAX_CLOCK_SKEW_NS + 1);
            lastNs[0] = Math.min(lastNs[0], portfolio.wallNs() + MAX_CLOCK_SKEW_NS);
        }
        if (timeNs > portfolio.wallNs() + MAX_CLOCK_SKEW_NS) {
            return RejectReason.SIGNAL_IN_FUTURE;
        } else if (timeNs == lastNs[0]) {
            return RejectReason.SIGNAL_DUPLICATE;
        } else if (timeNs < Math.max(earliestNs[0], portfolio.wallNs() - maxSignalAgeNs.get())) {
            return RejectReason.SIGNAL_LATE;
        } else if (timeNs < lastNs[0]) {
            return RejectReason.SIGNAL_REORDERED;
        }
        lastNs[0] = timeNs;
        return RejectReason.NONE;
    }

    /** Invalidates every signal that the lost part of the log may have admitted. */
    void onLogLoss() {
        earliestNs[0] = portfolio.wallNs() + MAX_CLOCK_SKEW_NS + 1;
    }

    /** The shard may return without its last signal. */
    @Override
    public void onRemoved(PortfolioLeg leg) {
        if (context.has(Behaviour.REMEMBERED_SIGNALS)) {
            earliestNs[0] = Math.max(earliestNs[0], lastSignalNs[leg.index()][0] + 1);
        }
    }

    /** Rounds down, because senders give their time in whole seconds. */
    @Override
    public void onStart() {
        earliestNs[0] = Math.max(earliestNs[0], portfolio.wallNs() / SECOND_NS * SECOND_NS);
    }

    @Override
    public boolean onExit(boolean force) {
        portfolio.closeAll();
        return true;
    }

    @Override
    public void beforeBars() {}

    @Override
    public void onBars(int closedPeriods) {}

    @Override
    public long nextScheduleNs() {
        return Long.MAX_VALUE;
    }

    @Override
    public void onSchedule() {}
}
