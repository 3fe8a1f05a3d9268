package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.calculation.Calculations;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.hedge.Hedges;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import io.lockstep.statemachine.engine.strategy.StrategyTraces;
import io.lockstep.statemachine.engine.time.EngineClock;
import org.jspecify.annotations.Nullable;

/** What the host of a strategy's code needs to make it a portfolio strategy. */
public final class PortfolioHost {
    public static final String CANNOT_HEDGE = "hedged positions need behaviour level "
            + Behaviour.HEDGED_POSITIONS.level() + ": run lockstep command upgrade";

    private final int strategyId;
    private final Slots<Shard> shards;
    private final Levels levels;
    private final EngineClock clock;
    private final SyntheticOrders orders;
    private final PortfolioAgenda agenda;
    private final StrategyTraces traces;
    private final Outputs out;
    private final Hedges hedges;
    private final PortfolioHedges portfolioHedges = new PortfolioHedges(this);
    private @Nullable StrategyPortfolio portfolio;
    private @Nullable Calculations calculations;

    public PortfolioHost(
            int strategyId,
            Slots<Shard> shards,
            Levels levels,
            EngineClock clock,
            SyntheticOrders orders,
            PortfolioAgenda agenda,
            StrategyTraces traces,
            Outputs out,
            Hedges hedges) {
        this.hedges = hedges;
        this.strategyId = strategyId;
        this.shards = shards;
        this.levels = levels;
        this.clock = clock;
        this.orders = orders;
        this.agenda = agenda;
        this.traces = traces;
        this.out = out;
    }

    /**
     * To be called once, while the strategy is constructed.
     *
     * @param capital the strategy's allocation in 10^-8 of the settlement asset; 0 stands for all the cash of its accounts
     */
    public StrategyPortfolio open(Parameter capital, PortfolioListener listener) {
        portfolio = new StrategyPortfolio(strategyId, shards, capital, levels, clock, orders, agenda, listener);
        return portfolio;
    }

    /** Null for a strategy that trades through proposals alone. */
    public @Nullable StrategyPortfolio portfolio() {
        return portfolio;
    }

    /** All shards of the strategy, in the order of its definition. */
    public Slots<Shard> shards() {
        return shards;
    }

    /** Null in a live cell. */
    public @Nullable StrategyTrace trace() {
        return traces.trace();
    }

    /** To be called once, while the strategy is constructed. */
    public Calculations openCalculations(StrategyPortfolio opened, Calculations.Listener listener) {
        return openCalculations(opened.blocks(), listener);
    }

    /** For a tick strategy, at its first request. */
    public Calculations openCalculations(StateBlocks blocks, Calculations.Listener listener) {
        calculations = new Calculations(strategyId, blocks, clock, agenda, out, listener);
        return calculations;
    }

    /** Null for a strategy that cannot request any, and for a tick strategy until its first request. */
    public @Nullable Calculations calculations() {
        return calculations;
    }

    /** For a tick strategy. */
    public void requestLeverage(Shard shard, MarginMode mode, int leverage) {
        agenda.requestLeverage(this, strategyId, shard, mode, leverage);
    }

    public Hedges hedges() {
        return hedges;
    }

    public PortfolioHedges portfolioHedges() {
        return portfolioHedges;
    }

    /** @throws RuntimeException below the behaviour level, or if the legs cannot offset each other */
    public void requireHedgeable(Shard first, Shard second) {
        final RejectReason reason = hedges.check(strategyId, first, second);
        if (reason == RejectReason.WRONG_STATE) {
            throw new IllegalStateException(CANNOT_HEDGE);
        } else if (reason == RejectReason.INVALID_VALUE) {
            throw new IllegalArgumentException(second.instrument().symbol() + " cannot hedge "
                    + first.instrument().symbol()
                    + ": choose two different markets of the same coin, and no inverse contract");
        }
    }

    /** See {@link Hedges#open}. */
    public HedgedPosition openHedge(Shard first, Shard second) {
        return hedges.open(strategyId, first, second);
    }

    public Outputs outputs() {
        return out;
    }

    public EngineClock clock() {
        return clock;
    }
}
