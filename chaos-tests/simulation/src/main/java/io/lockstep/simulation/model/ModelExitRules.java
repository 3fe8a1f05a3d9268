package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.whole;

import io.lockstep.simulation.model.ModelLedger.LedgerKey;
import io.lockstep.simulation.model.ModelRisk.Wish;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.math.BigInteger;

/** Risk check exemptions for an order that closes a position. */
final class ModelExitRules {
    private final ModelWorld world;

    ModelExitRules(ModelWorld world) {
        this.world = world;
    }

    static boolean isUrgent(Input.Leg leg) {
        return leg.algorithm() == Algorithm.NONE && leg.type() != OrderType.LIMIT;
    }

    static boolean isClose(int strategy, Input.Leg leg) {
        return strategy == ModelWorld.OPERATORS
                && leg.reduceOnly()
                && leg.type() == OrderType.MARKET
                && leg.timeInForce() == TimeInForce.IOC;
    }

    static long step(ModelShard shard) {
        return Math.max(shard.instrument.rules.quantityStepLots(), shard.instrument.filters.marketStep());
    }

    long held(ModelShard shard, Side side) {
        return world.positionLots(shard).longValueExact() * -side.sign();
    }

    boolean isKilled(ModelShard shard, int strategy) {
        return world.scopesOf(shard, strategy).stream().anyMatch(scope -> scope.isKilled);
    }

    /** Whether it, with all others of its side, only makes the position smaller. */
    boolean reduces(Wish wish) {
        final long held = held(wish.shard(), wish.side());
        return held > 0 && whole(wish.lots()).add(others(wish)).compareTo(whole(held)) <= 0;
    }

    private BigInteger others(Wish wish) {
        return whole(world.working(wish.shard(), wish.side()) - wish.reserved());
    }

    boolean isExit(Wish wish) {
        return isUrgent(wish.leg()) && wish.lots() > 0 && reduces(wish);
    }

    boolean isForced(Wish wish) {
        return isExit(wish) && isClose(wish.strategy(), wish.leg());
    }

    private static boolean isLinked(Wish wish) {
        final ModelOrder self = wish.self();
        return self != null && (self.list == ListKind.OCO || self.list == ListKind.BRACKET);
    }

    boolean isTarget(Wish wish) {
        return isLinked(wish) && wish.leg().type() == OrderType.LIMIT && held(wish.shard(), wish.side()) > 0;
    }

    /** A target above the maximum quantity rests in equal parts. */
    long sent(Wish wish) {
        final var rules = wish.shard().instrument.rules;
        final long step = rules.quantityStepLots();
        final long max = Math.min(wish.shard().scope.limit(RiskLimit.MAX_ORDER_LOTS), rules.maxQuantityLots());
        return isTarget(wish) && wish.leg().algorithm() == Algorithm.NONE && reduces(wish)
                ? equalPart(wish.lots(), step, max)
                : wish.lots();
    }

    private static long equalPart(long lots, long step, long max) {
        return max >= step && lots > max && lots % step == 0
                ? step * Math.ceilDiv(lots / step, Math.ceilDiv(lots, max - max % step))
                : lots;
    }

    boolean passesHalt(Wish wish) {
        final boolean mayRest = isLinked(wish) && reduces(wish) && wish.lots() <= confirmed(wish);
        return isKilled(wish.shard(), wish.strategy()) ? isForced(wish) : isExit(wish) || mayRest;
    }

    private long confirmed(Wish wish) {
        final ModelShard shard = wish.shard();
        final boolean isManual =
                wish.strategy() == ModelWorld.OPERATORS && wish.leg().type() == OrderType.MARKET;
        final boolean waits =
                isManual ? world.total.unconfirmedAccounts.contains(shard.account.id) : shard.account.mayLackFills;
        if (waits && !isClose(wish.strategy(), wish.leg())) {
            return 0;
        }
        final LedgerKey key = shard.instrument.isSpot()
                ? ModelReconciliation.wallet(shard.account.id, shard.instrument.quantityAsset())
                : ModelReconciliation.contracts(shard);
        final BigInteger difference = world.differences.of(key);
        if (world.narrowest(shard, wish.strategy()) != TradingState.HALTED
                || difference.signum() != wish.side().sign()) {
            return Long.MAX_VALUE;
        }
        return ModelLedger.clamp(world.ledger.balance(key))
                .add(difference)
                .multiply(whole(-wish.side().sign()))
                .divide(shard.instrument.units(BigInteger.ONE))
                .subtract(others(wish))
                .max(BigInteger.ZERO)
                .longValueExact();
    }

    /** The largest of the fewest equal parts that the limits allow. */
    Wish part(Wish exit) {
        final ModelShard shard = exit.shard();
        final long step = step(shard);
        final long lots = Math.min(exit.lots(), confirmed(exit) - confirmed(exit) % step);
        long max = Math.min(shard.scope.limit(RiskLimit.MAX_ORDER_LOTS), shard.instrument.rules.maxQuantityLots());
        if (shard.instrument.filters.marketMax() > 0) {
            max = Math.min(max, shard.instrument.filters.marketMax());
        }
        final long maxValue = shard.instrument.rules.maxNotionalUnits();
        if (maxValue > 0
                && exit.valuedAt() > 0
                && (shard.instrument.filters.marketHasMaxNotional()
                        || !ModelOrder.isAtMarket(exit.leg().type()))) {
            final BigInteger stepValue = shard.instrument.notional(exit.valuedAt(), whole(step));
            if (stepValue.signum() > 0 && Amounts.fits(stepValue)) {
                max = whole(maxValue - maxValue / 10)
                        .divide(stepValue)
                        .max(BigInteger.ONE)
                        .multiply(whole(step))
                        .min(whole(max))
                        .longValueExact();
            }
        }
        return new Wish(
                shard,
                exit.strategy(),
                exit.leg(),
                exit.price(),
                equalPart(lots, step, max),
                exit.reserved(),
                exit.self());
    }
}
