package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Bars;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;

/**
 * Enters at market when the close crosses the close of 24 bars before, with a stop and a target twice as far away. Exits at
 * market when it crosses back. Ignores bars without trades.
 */
final class Crossover implements Strategy {
    private static final int LOOKBACK = 24;

    private final StrategyContext context;
    private final Side side;
    private final long stopBp;
    private final long[] closes = new long[LOOKBACK];
    private int count;
    private boolean wasInFavour = true;
    private boolean isLeaving;
    private long stopId;
    private long takeId;

    Crossover(StrategyContext context, Side side, long stopBp) {
        this.context = context;
        this.side = side;
        this.stopBp = stopBp;
        context.bars("1 h");
    }

    @Override
    public void onBar(Bars bar) {
        if (bar.count() == 0) {
            return;
        }
        final long close = bar.closeTicks();
        final long before = closes[count % LOOKBACK];
        closes[count++ % LOOKBACK] = close;
        if (count <= LOOKBACK) {
            return;
        }
        final boolean isInFavour = side.sign() * (close - before) > 0;
        final boolean isFlat = context.shard().position().lots() == 0;
        if (isFlat && isInFavour && !wasInFavour) {
            enter(close);
        } else if (!isFlat && !isInFavour) {
            isLeaving = true;
            cancel(stopId);
            cancel(takeId);
        }
        wasInFavour = isInFavour;
    }

    private void enter(long close) {
        final boolean isLong = side == Side.BUY;
        final Proposal entry = context.submit(context.shard(), side, context.lotsWorth(200 * CandleRun.UNIT, close))
                .market()
                .stopAt(isLong ? context.belowBp(close, stopBp) : context.aboveBp(close, stopBp))
                .takeAt(isLong ? context.aboveBp(close, 2 * stopBp) : context.belowBp(close, 2 * stopBp));
        stopId = entry.stopId();
        takeId = entry.takeId();
    }

    private void cancel(long orderId) {
        final SyntheticOrder order = context.openOrder(orderId);
        if (order != null) {
            context.cancel(order);
        }
    }

    @Override
    public void onOrder(SyntheticOrder order) {
        if (isLeaving && context.openOrder(stopId) == null && context.openOrder(takeId) == null) {
            isLeaving = false;
            final long lots = Math.abs(context.shard().position().lots());
            context.submit(context.shard(), side.opposite(), lots).market();
        }
    }
}
