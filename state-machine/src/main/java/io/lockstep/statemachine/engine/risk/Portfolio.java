package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.budget.Budget;
import io.lockstep.statemachine.engine.budget.BudgetUse;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.strategy.StrategyRegistry;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.sum.ShardSum;
import io.lockstep.statemachine.engine.sum.Summation;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Exposure and PnL of the shards of a scope. A strategy's shards are those that it trades; the scope of the operators' own orders has
 * all shards. A sum is {@link Money#OVERFLOW} if one of its terms is unknown.
 */
public final class Portfolio {
    private enum Measure {
        GROSS,
        NET_OF_BUYS,
        NET_OF_SELLS,
        USED,
        PROFIT,
        PROFIT_AT_LAST_PRICES
    }

    private final Slots<Shard> shards;
    private final StrategyRegistry strategies;
    private final Valuation valuation;
    private final Summation summation;
    private final Long2ObjectHashMap<ScopeSums> byScope = new Long2ObjectHashMap<>();

    public Portfolio(Slots<Shard> shards, StrategyRegistry strategies, Valuation valuation, Summation summation) {
        this.shards = shards;
        this.strategies = strategies;
        this.valuation = valuation;
        this.summation = summation;
    }

    /** For readers outside the engine. */
    public Portfolio(EngineState state) {
        this(state.shards(), state.strategies(), state.valuation(), Summation.scanning(state.shards()));
    }

    /** Whether a shard is one of a scope's. */
    public boolean isWithin(Shard shard, RiskScope scope) {
        return switch (scope.kind()) {
            case TOTAL -> true;
            case ACCOUNT -> shard.account().accountId() == scope.id();
            case SHARD -> shard.shardId() == scope.id();
            case STRATEGY -> {
                final StrategySlot slot = strategies.find(scope.id());
                yield slot == null || slot.trades(shard);
            }
        };
    }

    /** Sum of all positions, each with the side's working orders that make it larger, and some lots more on one shard. */
    long grossUnits(RiskScope scope, @Nullable Shard on, Side side, long moreLots) {
        return total(Measure.GROSS, scope, on, side, moreLots);
    }

    /** Longs less shorts, with all working orders of a side, and some lots more on one shard; toward the side. */
    long netUnits(RiskScope scope, @Nullable Shard on, Side side, long moreLots) {
        final long sum =
                total(side == Side.BUY ? Measure.NET_OF_BUYS : Measure.NET_OF_SELLS, scope, on, side, moreLots);
        return sum == Money.OVERFLOW ? sum : side.sign() * sum;
    }

    /** The funds in use: each shard's gross exposure over its leverage. */
    long usedUnits(RiskScope scope, @Nullable Shard on, Side side, long moreLots) {
        return total(Measure.USED, scope, on, side, moreLots);
    }

    /** Profit of all shards of a scope. */
    public long profitUnits(RiskScope scope) {
        return profitUnits(scope, false);
    }

    /** @param atAnyAge whether the last prices count, however old, where there are no fresh ones */
    public long profitUnits(RiskScope scope, boolean atAnyAge) {
        return total(atAnyAge ? Measure.PROFIT_AT_LAST_PRICES : Measure.PROFIT, scope, null, Side.BUY, 0);
    }

    BudgetUse useOf(Budget budget) {
        return new BudgetUse(valuation, budget, summation);
    }

    SpotFunds newSpotFunds() {
        return new SpotFunds(valuation, summation);
    }

    private long total(Measure measure, RiskScope scope, @Nullable Shard on, Side side, long moreLots) {
        if (scope.kind() == Scope.SHARD) {
            final Shard shard = shards.get(scope.id());
            return term(measure, shard, side, shard == on ? moreLots : 0);
        }
        final long key = Hashing.compoundKey(scope.kind().ordinal(), scope.id());
        ScopeSums sums = byScope.get(key);
        if (sums == null) {
            sums = newSums(scope);
            byScope.put(key, sums);
        }
        final StrategySlot strategy = scope.kind() == Scope.STRATEGY ? strategies.find(scope.id()) : null;
        return sums.of(measure, strategy).total(0, on, on == null ? 0 : term(measure, on, side, moreLots));
    }

    private ScopeSums newSums(RiskScope scope) {
        final ScopeSums created = new ScopeSums();
        for (Measure measure : Measure.values()) {
            created.sums[measure.ordinal()] =
                    summation.of(shard -> isWithin(shard, scope), shard -> term(measure, shard, Side.BUY, 0));
        }
        return created;
    }

    private long term(Measure measure, Shard shard, Side side, long moreLots) {
        return switch (measure) {
            case GROSS -> gross(shard, side, moreLots);
            case NET_OF_BUYS -> valuation.exposureWith(shard, Side.BUY, moreLots);
            case NET_OF_SELLS -> valuation.exposureWith(shard, Side.SELL, moreLots);
            case USED -> {
                final long gross = gross(shard, side, moreLots);
                yield gross == Money.OVERFLOW ? gross : gross / Math.max(1, shard.leverage());
            }
            case PROFIT -> valuation.profit(shard, false);
            case PROFIT_AT_LAST_PRICES -> valuation.profit(shard, true);
        };
    }

    private long gross(Shard shard, Side side, long moreLots) {
        final long up = valuation.exposureWith(shard, Side.BUY, side == Side.BUY ? moreLots : 0);
        final long down = valuation.exposureWith(shard, Side.SELL, side == Side.SELL ? moreLots : 0);
        return up == Money.OVERFLOW || down == Money.OVERFLOW ? Money.OVERFLOW : Math.max(Math.abs(up), Math.abs(down));
    }

    private static final class ScopeSums {
        private final ShardSum[] sums = new ShardSum[Measure.values().length];
        private @Nullable StrategySlot strategy;

        /** A new definition of a strategy may have other shards. */
        ShardSum of(Measure measure, @Nullable StrategySlot definition) {
            if (strategy != definition) {
                strategy = definition;
                for (ShardSum sum : sums) {
                    sum.invalidate();
                }
            }
            return sums[measure.ordinal()];
        }
    }
}
