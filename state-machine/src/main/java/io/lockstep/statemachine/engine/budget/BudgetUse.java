package io.lockstep.statemachine.engine.budget;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.risk.Valuation;
import io.lockstep.statemachine.engine.sum.ShardSum;
import io.lockstep.statemachine.engine.sum.Summation;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.Object2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** Measures how much of a budget's line the cell uses. The last known prices count, so that one stale market does not stop the others. */
public final class BudgetUse {
    private final Valuation valuation;
    private final Budget budget;
    private final Summation summation;
    private final Object2ObjectHashMap<String, ShardSum> byAsset = new Object2ObjectHashMap<>();
    private final Long2ObjectHashMap<ShardSum> byVenues = new Long2ObjectHashMap<>();

    public BudgetUse(Valuation valuation, Budget budget, Summation summation) {
        this.valuation = valuation;
        this.budget = budget;
        this.summation = summation;
    }

    /** For readers outside the engine. */
    public BudgetUse(EngineState state) {
        this(state.valuation(), state.scopes().budget(), Summation.scanning(state.shards()));
    }

    /** {@link Money#OVERFLOW} if a price is missing. */
    public long of(BudgetLine line) {
        return line.kind() == BudgetKind.DAILY_LOSS ? budget.lossUnits() : exposureUnits(line, null, Side.BUY, 0);
    }

    /** The gross exposure if all open orders on the worse side of each shard were filled, with some more lots on one shard. */
    public long exposureUnits(BudgetLine line, @Nullable Shard on, Side side, long moreLots) {
        return sumOf(line).total(0, on, on == null ? 0 : exposureOf(on, side, moreLots));
    }

    /** Successive grants have new lines that cover the same shards. */
    private ShardSum sumOf(BudgetLine line) {
        final boolean isAsset = line.kind() == BudgetKind.ASSET;
        ShardSum sum = isAsset ? byAsset.get(line.name()) : byVenues.get(line.venues());
        if (sum == null) {
            sum = summation.of(shard -> line.covers(shard.instrument()), shard -> exposureOf(shard, Side.BUY, 0));
            if (isAsset) {
                byAsset.put(line.name(), sum);
            } else {
                byVenues.put(line.venues(), sum);
            }
        }
        return sum;
    }

    private long exposureOf(Shard shard, Side side, long moreLots) {
        return valuation.exposure(shard, worstLots(shard, side, moreLots), true);
    }

    private static long worstLots(Shard shard, Side side, long moreLots) {
        final long held = shard.position().lots();
        final long buys = shard.exposure().workingLots(Side.BUY) + (side == Side.BUY ? moreLots : 0);
        final long sells = shard.exposure().workingLots(Side.SELL) + (side == Side.SELL ? moreLots : 0);
        return Math.max(held + buys, sells - held);
    }
}
