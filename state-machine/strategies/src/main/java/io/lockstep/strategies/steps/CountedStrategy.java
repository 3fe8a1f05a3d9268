package io.lockstep.strategies.steps;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Bars;
import io.lockstep.statemachine.engine.strategy.Calculation;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import java.util.function.Function;

/** A strategy whose steps are counted anew for each event. */
public final class CountedStrategy implements Strategy {
    private final StrategyContext context;
    private final Strategy counted;
    private final Steps.InputUsage usage = new Steps.InputUsage();

    /** Its constructor may not take for ever either, whatever the log's level: none that traded did. */
    public CountedStrategy(StrategyContext context, Function<StrategyContext, Strategy> constructor) {
        this.context = context;
        Steps.limiter(context).run();
        counted = constructor.apply(context);
    }

    /** The strategy as its author wrote it. */
    public static Strategy own(Strategy strategy) {
        return strategy instanceof CountedStrategy its ? its.counted : strategy;
    }

    private Strategy next() {
        Steps.now()
                .begin(
                        usage,
                        context.host().clock().inputMark(),
                        context.has(Behaviour.ENDLESS_STRATEGIES),
                        context.has(Behaviour.METERED_SIZES));
        return counted;
    }

    @Override
    public void onStart() {
        next().onStart();
    }

    @Override
    public void onQuote(Shard shard) {
        next().onQuote(shard);
    }

    @Override
    public void onDepth(Shard shard) {
        next().onDepth(shard);
    }

    @Override
    public void onTrade(Shard shard, Side aggressor, long priceTicks, long quantityLots) {
        next().onTrade(shard, aggressor, priceTicks, quantityLots);
    }

    @Override
    public void onBar(Bars bars) {
        next().onBar(bars);
    }

    @Override
    public void onMark(Shard shard) {
        next().onMark(shard);
    }

    @Override
    public void onCalculation(Calculation calculation) {
        next().onCalculation(calculation);
    }

    @Override
    public void onOrder(SyntheticOrder order) {
        next().onOrder(order);
    }

    @Override
    public void onFill(SyntheticOrder order, long priceTicks, long quantityLots) {
        next().onFill(order, priceTicks, quantityLots);
    }

    @Override
    public void onRejected(Proposal proposal) {
        next().onRejected(proposal);
    }

    @Override
    public void onTimer(int tag) {
        next().onTimer(tag);
    }

    @Override
    public boolean onExit(boolean force) {
        return next().onExit(force);
    }
}
