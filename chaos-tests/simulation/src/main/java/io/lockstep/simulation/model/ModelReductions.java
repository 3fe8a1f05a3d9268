package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.whole;

import io.lockstep.simulation.model.ModelLedger.LedgerKey;
import io.lockstep.simulation.model.ModelRisk.Wish;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.math.BigInteger;

/** How the risk checks treat a plain order that reduces a position. */
final class ModelReductions {
    private final ModelWorld world;

    ModelReductions(ModelWorld world) {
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

    boolean isKilled(ModelShard shard, int strategy) {
        return world.scopesOf(shard, strategy).stream().anyMatch(scope -> scope.isKilled);
    }

    private BigInteger others(Wish wish) {
        return whole(world.working(wish.shard(), wish.side()) - wish.reserved());
    }

    static boolean mustReduce(ModelShard shard, Input.Leg leg) {
        return leg.reduceOnly() || shard.side == (leg.side() == Side.SELL ? PositionSide.LONG : PositionSide.SHORT);
    }

    /** The part of a sender's position that none of its orders is closing. */
    long free(ModelShard shard, int strategy, Side side) {
        final long held = world.closable(shard, strategy, side);
        return held <= 0
                ? 0
                : held
                        - world.open.values().stream()
                                .filter(order ->
                                        order.shard == shard && order.strategy == strategy && order.leg.side() == side)
                                .mapToLong(ModelOrder::reserved)
                                .sum();
    }

    /** What other orders leave for an open reduction. Immediate orders against the whole shard take last what an owner is already closing. */
    long freeFor(ModelOrder order) {
        final long held = world.closable(order.shard, order.strategy, order.leg.side());
        long own = 0;
        long ofShard = 0;
        for (ModelOrder other : world.open.values()) {
            if (other.shard == order.shard
                    && other.strategy == order.strategy
                    && other.leg.side() == order.leg.side()
                    && isImmediate(other.leg)
                    && other.leg.algorithm() != Algorithm.TWAP) {
                own += other.reducesAnyOwner() ? 0 : other.reserved();
                ofShard += other.reducesAnyOwner() ? other.reserved() : 0;
            }
        }
        final long yielded = order.reducesAnyOwner() ? 0 : ofShard - Math.clamp(held - own, 0, ofShard);
        return free(order.shard, order.strategy, order.leg.side()) + order.reserved() + yielded;
    }

    private static boolean isImmediate(Input.Leg leg) {
        return ModelOrder.isAtMarket(leg.type())
                || leg.timeInForce() == TimeInForce.IOC
                || leg.timeInForce() == TimeInForce.FOK;
    }

    /** Whether a new order is accepted as one that cannot exceed its position. */
    boolean isReduction(ModelShard shard, int strategy, Input.Leg leg) {
        return !ModelOrder.waitsForPrice(leg.type())
                && (mustReduce(shard, leg) || isUrgent(leg))
                && leg.quantity() <= free(shard, strategy, leg.side());
    }

    /** The most that an open reduction may still fill, in whole steps. */
    long closable(ModelOrder order) {
        final long held = Math.max(0, world.closable(order.shard, order.strategy, order.leg.side()));
        return held - held % (order.isAtMarket() ? step(order.shard) : order.shard.instrument.rules.quantityStepLots());
    }

    boolean reducesOwner(Wish wish) {
        final ModelOrder self = wish.self();
        return (self == null ? isReduction(wish.shard(), wish.strategy(), wish.leg()) : self.isReduction)
                && wish.lots() > 0
                && wish.lots() <= world.closable(wish.shard(), wish.strategy(), wish.side());
    }

    /** Whether it, with all others of its side, only makes the net position smaller. */
    boolean reducesShard(Wish wish) {
        final long held = world.closable(wish.shard(), ModelWorld.OPERATORS, wish.side());
        return held > 0 && whole(wish.lots()).add(others(wish)).compareTo(whole(held)) <= 0;
    }

    /** The same for its sender's own position and orders. */
    boolean reducesSender(Wish wish) {
        return reducesOwner(wish)
                || (world.closable(wish.shard(), wish.strategy(), wish.side()) > 0
                        && wish.lots() <= free(wish.shard(), wish.strategy(), wish.side()) + wish.reserved());
    }

    boolean reduces(Wish wish) {
        return reducesOwner(wish) || reducesShard(wish);
    }

    /** Whether a venue exempts it from a derivative's minimum order value. */
    boolean closesAtVenue(Wish wish) {

        return reducesOwner(wish)
                ? wish.lots() <= world.closable(wish.shard(), ModelWorld.OPERATORS, wish.side())
                : wish.leg().reduceOnly() || (isImmediate(wish.leg()) && reducesShard(wish));
    }

    boolean closesAtMarket(Wish wish) {
        return isUrgent(wish.leg()) && reducesOwner(wish);
    }

    boolean passesHalt(Wish wish) {
        return isKilled(wish.shard(), wish.strategy()) ? isForced(wish) : closesAtMarket(wish);
    }

    boolean isForced(Wish wish) {
        return closesAtMarket(wish) && isClose(wish.strategy(), wish.leg());
    }

    private static long equalPart(long lots, long step, long max) {
        return max >= step && lots > max && lots % step == 0
                ? step * Math.ceilDiv(lots / step, Math.ceilDiv(lots, max - max % step))
                : lots;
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
