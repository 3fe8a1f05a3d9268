package io.lockstep.statemachine.engine.budget;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.risk.Valuation;
import org.jspecify.annotations.Nullable;

/** Measures how much of a budget's line the cell uses. The last known prices count, so that one stale market does not stop the others. */
public final class BudgetUse {
    private final Slots<Shard> shards;
    private final Valuation valuation;
    private final Budget budget;

    public BudgetUse(Slots<Shard> shards, Valuation valuation, Budget budget) {
        this.shards = shards;
        this.valuation = valuation;
        this.budget = budget;
    }

    /** {@link Money#OVERFLOW} if a price is missing. */
    public long of(BudgetLine line) {
        return line.kind() == BudgetKind.DAILY_LOSS ? budget.lossUnits() : exposureUnits(line, null, Side.BUY, 0);
    }

    /** The gross exposure if all open orders on the worse side of each shard were filled, with some more lots on one shard. */
    public long exposureUnits(BudgetLine line, @Nullable Shard on, Side side, long moreLots) {
        long sum = 0;
        for (int id = 0; id < shards.end() && sum != Money.OVERFLOW; id++) {
            final Shard shard = shards.find(id);
            final long lots = shard == null ? 0 : worstLots(shard, side, shard == on ? moreLots : 0);
            if (shard != null && lots != 0 && line.covers(shard.instrument())) {
                final long units = valuation.exposure(shard, lots, true);
                sum = units == Money.OVERFLOW ? units : Money.add(sum, units);
            }
        }
        return sum;
    }

    private static long worstLots(Shard shard, Side side, long moreLots) {
        final long held = shard.position().lots();
        final long buys = shard.exposure().workingLots(Side.BUY) + (side == Side.BUY ? moreLots : 0);
        final long sells = shard.exposure().workingLots(Side.SELL) + (side == Side.SELL ? moreLots : 0);
        return Math.max(held + buys, sells - held);
    }
}
