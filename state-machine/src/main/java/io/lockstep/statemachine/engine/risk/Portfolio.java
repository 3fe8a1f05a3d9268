package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.budget.Budget;
import io.lockstep.statemachine.engine.budget.BudgetUse;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.strategy.StrategyRegistry;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.sum.ShardSum;
import io.lockstep.statemachine.engine.sum.Summation;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Exposure and PnL of a scope. A strategy and the operator count their own trades; below behaviour level 10, all trades on their
 * shards. A sum is {@link Money#OVERFLOW} if one of its terms is unknown.
 */
public final class Portfolio {
    private enum Measure {
        GROSS,
        NET_OF_BUYS,
        NET_OF_SELLS,
        USED,
        PROFIT,
        PROFIT_AT_LAST_PRICES,
        BASIS_CORRECTION
    }

    private final Slots<Shard> shards;
    private final StrategyRegistry strategies;
    private final Valuation valuation;
    private final OwnerValuation owners;
    private final Summation summation;
    private final Long2ObjectHashMap<ScopeSums> byScope = new Long2ObjectHashMap<>();

    public Portfolio(Slots<Shard> shards, StrategyRegistry strategies, Valuation valuation, Summation summation) {
        this.shards = shards;
        this.strategies = strategies;
        this.valuation = valuation;
        owners = new OwnerValuation(valuation);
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

    /** Realised and unrealised, after fees and funding. */
    public long profitUnits(RiskScope scope) {
        return profitUnits(scope, false);
    }

    /** @param atAnyAge whether the last prices count, however old, where there are no fresh ones */
    public long profitUnits(RiskScope scope, boolean atAnyAge) {
        return total(atAnyAge ? Measure.PROFIT_AT_LAST_PRICES : Measure.PROFIT, scope, null, Side.BUY, 0);
    }

    /**
     * How much higher the PnL is if the legs of hedged positions have kept their confirmed basis. While one leg may only be late with a
     * move, the true PnL lies between {@link #profitUnits} with and without this amount.
     */
    public long basisCorrectionUnits(RiskScope scope) {
        final long units = total(Measure.BASIS_CORRECTION, scope, null, Side.BUY, 0);
        return units == Money.OVERFLOW ? 0 : units;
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
            return term(measure, scope, shard, side, shard == on ? moreLots : 0);
        }
        final long key = Hashing.compoundKey(scope.kind().ordinal(), scope.id());
        ScopeSums sums = byScope.get(key);
        if (sums == null) {
            sums = newSums(scope);
            byScope.put(key, sums);
        }
        final StrategySlot strategy = scope.kind() == Scope.STRATEGY ? strategies.find(scope.id()) : null;
        return sums.of(measure, strategy).total(0, on, on == null ? 0 : term(measure, scope, on, side, moreLots));
    }

    private ScopeSums newSums(RiskScope scope) {
        final ScopeSums created = new ScopeSums();
        for (Measure measure : Measure.values()) {
            created.sums[measure.ordinal()] = summation.of(
                    shard -> isWithin(shard, scope) || shard.owners().includes(ownerOf(scope)),
                    shard -> term(measure, scope, shard, Side.BUY, 0));
        }
        return created;
    }

    /** The owner whose trades a scope counts, or {@link Owner#ANY}. */
    int ownerOf(RiskScope scope) {
        return scope.kind() == Scope.STRATEGY && valuation.separatesOwners() ? scope.id() : Owner.ANY;
    }

    /** Whether an owner's trades on a shard count towards a scope's PnL. */
    public boolean counts(RiskScope scope, Shard shard, int ownerId) {
        return ownerOf(scope) == Owner.ANY ? isWithin(shard, scope) : ownerOf(scope) == ownerId;
    }

    /** Whether a missing price makes a shard's part of a scope's exposure, or of its PnL, unknown. */
    public boolean lacksPrice(RiskScope scope, Shard shard, boolean needsProfit) {
        return isWithin(shard, scope)
                && (term(Measure.GROSS, scope, shard, Side.BUY, 0) == Money.OVERFLOW
                        || (needsProfit && term(Measure.PROFIT, scope, shard, Side.BUY, 0) == Money.OVERFLOW));
    }

    private long term(Measure measure, RiskScope scope, Shard shard, Side side, long moreLots) {
        final long units = term(measure, shard, ownerOf(scope), side, moreLots, false);
        return units == Money.OVERFLOW && moreLots == 0 && (valuation.isDormant(shard) || !isWithin(shard, scope))
                ? term(measure, shard, ownerOf(scope), side, 0, true)
                : units;
    }

    private long term(Measure measure, Shard shard, int ownerId, Side side, long moreLots, boolean atAnyAge) {
        return switch (measure) {
            case GROSS -> gross(shard, ownerId, side, moreLots, atAnyAge);
            case NET_OF_BUYS -> owners.exposureWith(shard, ownerId, Side.BUY, moreLots, atAnyAge);
            case NET_OF_SELLS -> owners.exposureWith(shard, ownerId, Side.SELL, moreLots, atAnyAge);
            case USED -> {
                final long gross = gross(shard, ownerId, side, moreLots, atAnyAge);
                yield gross == Money.OVERFLOW ? gross : gross / Math.max(1, shard.leverage());
            }
            case PROFIT -> owners.profit(shard, ownerId, atAnyAge);
            case PROFIT_AT_LAST_PRICES -> owners.profit(shard, ownerId, true);
            case BASIS_CORRECTION -> owners.basisCorrection(shard, ownerId);
        };
    }

    private long gross(Shard shard, int ownerId, Side side, long moreLots, boolean atAnyAge) {
        final long up = owners.exposureWith(shard, ownerId, Side.BUY, side == Side.BUY ? moreLots : 0, atAnyAge);
        final long down = owners.exposureWith(shard, ownerId, Side.SELL, side == Side.SELL ? moreLots : 0, atAnyAge);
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
