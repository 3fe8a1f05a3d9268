package io.lockstep.statemachine.hosting;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.calculation.CalculationSlot;
import io.lockstep.statemachine.engine.calculation.Calculations;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioListener;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.util.List;
import java.util.function.Function;

/** Adapts a {@link PortfolioStrategy} to the engine's callbacks. */
public final class HostedStrategy implements Strategy {
    /** Snapshots store these values. */
    private static final long WARMING_UP = 0;

    private static final long STARTED = 1;
    private static final long EXITING = 2;

    private final Runnable beforeCall;
    private final StrategyContext context;
    private final HostedPortfolio portfolio;
    private final PortfolioStrategy strategy;
    private final long[] phase;

    private final HostedFill fill = new HostedFill();

    /** For a strategy whose steps are not counted, as in a unit test. */
    public HostedStrategy(StrategyContext context, Function<Portfolio, ? extends PortfolioStrategy> constructor) {
        this(context, constructor, () -> {});
    }

    /** @param beforeCall runs before each call into the strategy's code */
    public HostedStrategy(
            StrategyContext context,
            Function<Portfolio, ? extends PortfolioStrategy> constructor,
            Runnable beforeCall) {
        if (!context.has(Behaviour.PORTFOLIOS)) {
            throw new IllegalStateException("portfolio strategies need behaviour level " + Behaviour.PORTFOLIOS.level()
                    + ": run lockstep command upgrade");
        }
        this.context = context;
        this.beforeCall = beforeCall;
        portfolio = new HostedPortfolio(context, new Listener(), beforeCall);
        phase = portfolio.engine().blocks().declare("the phase", 1);
        beforeCall.run();
        strategy = constructor.apply(portfolio);
        portfolio.endDeclarations();
    }

    /** Whether {@code onStart} has run, and the strategy is not exiting. Until then any quote may start it. */
    public boolean hasStarted() {
        return phase[0] == STARTED;
    }

    /** The strategy as its author wrote it. */
    public PortfolioStrategy strategy() {
        return strategy;
    }

    public List<io.lockstep.strategyapi.Instrument> instruments() {
        return portfolio.instruments();
    }

    /** Prepares a callback, and returns whether it may run. */
    private boolean enter() {
        portfolio.beginEvent();
        if (phase[0] == WARMING_UP && isWarm()) {
            phase[0] = STARTED;
            portfolio.engine().rules().clear();
            beforeCall.run();
            strategy.onStart();
        }
        beforeCall.run();
        return phase[0] == STARTED;
    }

    private boolean isWarm() {
        for (HostedInstrument instrument : portfolio.all()) {
            if (instrument.isWarm()) {
                return true;
            }
        }
        for (HostedTimeframe timeframe : portfolio.timeframes()) {
            portfolio
                    .explanations()
                    .compare(
                            Shard.NONE,
                            timeframe.warmupName(),
                            timeframe.size(),
                            Relation.AT_LEAST,
                            timeframe.warmup());
        }
        return false;
    }

    @Override
    public void onStart() {
        phase[0] = WARMING_UP;
        for (Schedule schedule : portfolio.schedules()) {
            schedule.restart(context.nowNs());
        }
        enter();
    }

    @Override
    public void onQuote(Shard shard) {
        final HostedInstrument instrument = portfolio.of(shard);
        if (enter() && instrument.isWarm()) {
            strategy.onQuote(instrument);
        }
    }

    @Override
    public void onFill(SyntheticOrder order, long priceTicks, long quantityLots) {
        if (enter()) {
            strategy.onFill(fill.of(portfolio.of(order.shard()), order, priceTicks, quantityLots));
        }
    }

    @Override
    public void onRejected(Proposal proposal) {
        if (proposal.kind() == Proposal.Kind.SUBMIT && enter()) {
            strategy.onRejected(
                    portfolio.of(proposal.shard()), proposal.rejection().name());
        }
    }

    @Override
    public boolean onExit(boolean force) {
        phase[0] = EXITING;
        portfolio.engine().closeAll();
        return true;
    }

    private void deliver(HostedTimeframe timeframe) {
        boolean isAnyWarm = false;
        for (HostedInstrument instrument : portfolio.all()) {
            final HostedBars bars = timeframe.of(instrument);
            if (instrument.isWarm() && bars.size() > 0) {
                isAnyWarm = true;
                beforeCall.run();
                strategy.onBar(bars);
            }
        }
        if (isAnyWarm) {
            beforeCall.run();
            strategy.onBars(timeframe);
        }
    }

    private final class Listener implements PortfolioListener, Calculations.Listener {
        @Override
        public void onEnded(CalculationSlot slot) {
            if (enter()) {
                final HostedCalculation calculation = portfolio.of(slot);
                calculation.explain();
                strategy.onCalculation(calculation);
            }
        }

        @Override
        public void beforeBars() {
            portfolio.beginEvent();
        }

        @Override
        public void onBars(int closedPeriods) {
            final HostedTimeframe[] timeframes = portfolio.timeframes();
            for (int i = 0; i < timeframes.length; i++) {
                if ((closedPeriods & (1 << i)) != 0) {
                    portfolio.updateIndicators(timeframes[i]);
                }
            }
            final boolean mayRun = enter();
            for (int i = 0; mayRun && i < timeframes.length; i++) {
                if ((closedPeriods & (1 << i)) != 0 && timeframes[i].isCurrent(context.nowNs())) {
                    deliver(timeframes[i]);
                }
            }
        }

        @Override
        public long nextScheduleNs() {
            long nextNs = portfolio.calculations().nextDeadlineNs();
            for (Schedule schedule : portfolio.schedules()) {
                nextNs = Math.min(nextNs, schedule.dueNs());
            }
            return nextNs;
        }

        @Override
        public void onSchedule() {
            final long dueNs = nextScheduleNs();
            portfolio.calculations().expire(dueNs);
            for (Schedule schedule : portfolio.schedules()) {
                if (schedule.dueNs() == dueNs && isCaughtUp()) {
                    schedule.restart(context.nowNs());
                    if (enter()) {
                        schedule.action().run();
                    }
                } else if (schedule.dueNs() == dueNs) {
                    schedule.postpone(context.nowNs());
                }
            }
        }

        /** After a jump of the log's time, an action waits until the overdue bars have closed. */
        private boolean isCaughtUp() {
            for (HostedTimeframe timeframe : portfolio.timeframes()) {
                if (!timeframe.isCurrent(context.nowNs())) {
                    return false;
                }
            }
            return true;
        }
    }
}
