package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Outputs;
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
    private final int strategyId;
    private final Slots<Shard> shards;
    private final Levels levels;
    private final EngineClock clock;
    private final SyntheticOrders orders;
    private final PortfolioAgenda agenda;
    private final StrategyTraces traces;
    private final Outputs out;
    private final Hedges hedges;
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
        calculations = new Calculations(opened, clock, agenda, out, listener);
        return calculations;
    }

    /** Null for a strategy that cannot request any. */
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
