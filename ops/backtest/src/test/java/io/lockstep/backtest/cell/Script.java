package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Bars;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.Consumer;

/** A strategy that acts at its first hourly bar, and records its fills as "BUY 100.0 in hour 1". */
class Script implements Strategy {
    final StrategyContext context;
    private final List<String> fills;
    private final Consumer<Script> atFirstBar;
    private Consumer<Script> atNextFill = _ -> {};
    private boolean hasActed;

    Script(StrategyContext context, List<String> fills, Consumer<Script> atFirstBar) {
        this.context = context;
        this.fills = fills;
        this.atFirstBar = atFirstBar;
        context.bars("1 h");
    }

    void atNextFill(Consumer<Script> action) {
        atNextFill = action;
    }

    long ticks(double price) {
        return BigDecimal.valueOf(price)
                .movePointLeft(context.shard().instrument().priceExponent())
                .longValueExact();
    }

    /** Rounded to one decimal, which hides the spread of one price step. */
    String price(Shard shard, long ticks) {
        return BigDecimal.valueOf(ticks, -shard.instrument().priceExponent())
                .setScale(1, RoundingMode.HALF_EVEN)
                .toPlainString();
    }

    Proposal order(Side side, long quantity) {
        final long lots = BigDecimal.valueOf(quantity)
                .movePointLeft(context.shard().instrument().quantityExponent())
                .longValueExact();
        return context.submit(context.shard(), side, lots);
    }

    long hour() {
        return (context.nowNs() / 1_000_000 - CandleRun.START_MS) / CandleRun.HOUR_MS;
    }

    @Override
    public void onBar(Bars bars) {
        if (!hasActed) {
            hasActed = true;
            atFirstBar.accept(this);
        }
    }

    @Override
    public void onFill(SyntheticOrder order, long priceTicks, long quantityLots) {
        fills.add(order.side() + " " + price(order.shard(), priceTicks) + " in hour " + hour());
        final Consumer<Script> action = atNextFill;
        atNextFill = _ -> {};
        action.accept(this);
    }
}
