package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.PPM;
import static io.lockstep.simulation.model.Amounts.fits;
import static io.lockstep.simulation.model.Amounts.whole;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.market.InstrumentStatus;
import io.lockstep.statemachine.engine.market.MarketOrigin;
import io.lockstep.statemachine.engine.market.Venue;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whether an order may go out; the checks are in the order of the engine's list, {@code Check}. */
final class ModelRisk {
    /** The next number identifies a backstop. */
    private static final int MOST_ATTEMPTS = 65_534;

    private final ModelWorld world;
    private final ModelReductions reductions;

    ModelRisk(ModelWorld world) {
        this.world = world;
        reductions = new ModelReductions(world);
    }

    /**
     * What is to be sent.
     *
     * @param self the order, where it is open already
     * @param reserved what is reserved for it already
     */
    record Wish(
            ModelShard shard,
            int strategy,
            Input.Leg leg,
            long price,
            long lots,
            long reserved,
            @Nullable ModelOrder self) {
        Side side() {
            return leg.side();
        }

        boolean isAtMarket() {
            return ModelOrder.isAtMarket(leg.type());
        }

        /** At market the far side of the book. */
        long valuedAt() {
            return !isAtMarket() ? price : side() == Side.BUY ? shard.instrument.ask : shard.instrument.bid;
        }

        /** Whether it would trade with an order of ours, of any shard of the instrument, that may be on the venue's book. */
        boolean hits(ModelOrder other) {
            return !leg.postOnly()
                    && other.isLive()
                    && !other.isAtMarket()
                    && other.leg.side() != side()
                    && other.shard.instrument == shard.instrument
                    && side().sign() * Long.compare(valuedAt(), other.attemptPrice) >= 0;
        }

        long firstPart() {
            return ModelFilters.part(shard.instrument, leg, lots);
        }

        long additional() {
            return Math.max(0, lots - reserved);
        }
    }

    /** A new order. */
    RejectReason checkNew(ModelShard shard, int strategy, Input.Leg leg, long lots) {
        final long price = ModelOrder.isAtMarket(leg.type()) ? 0 : leg.price();
        return checkWhole(new Wish(shard, strategy, leg, price, lots, 0, null));
    }

    /** An order that waited and is to be sent for the first time. */
    RejectReason checkStart(ModelOrder order) {
        return checkWhole(new Wish(order.shard, order.strategy, order.leg, order.price, order.leaves(), 0, order));
    }

    /** An order that never reached the venue, and is still reserved. */
    RejectReason checkRetry(ModelOrder order) {
        return order.attempt >= MOST_ATTEMPTS
                ? RejectReason.ATTEMPTS_EXHAUSTED
                : checkWhole(new Wish(
                        order.shard, order.strategy, order.leg, order.price, order.leaves(), order.reserved(), order));
    }

    private RejectReason checkWhole(Wish wish) {
        return check(wish, wish.firstPart(), true);
    }

    private RejectReason check(Wish asked, long firstPart, boolean addsRisk) {
        final boolean closesAtMarket = reductions.closesAtMarket(asked);
        final Wish wish = closesAtMarket ? reductions.part(asked) : asked;
        final long part = closesAtMarket ? wish.lots : firstPart;
        RejectReason reason = closesAtMarket && part == 0
                ? RejectReason.REDUCE_ONLY
                : quantity(wish.shard, wish.leg, wish.lots, part);
        reason = reason == RejectReason.NONE ? attempt(wish, part) : reason;
        return reason == RejectReason.NONE && addsRisk ? position(wish) : reason;
    }

    /** One more attempt; what is left must still fit the rules. */
    RejectReason checkAttempt(ModelOrder order, long lots) {
        if (order.attempt >= MOST_ATTEMPTS) {
            return RejectReason.ATTEMPTS_EXHAUSTED;
        }
        return check(
                new Wish(order.shard, order.strategy, order.leg, order.price, lots, order.reserved(), order),
                lots,
                false);
    }

    /** Another price and quantity for an order that was let through. */
    RejectReason checkChange(ModelOrder order, long price, long lots) {
        final Wish wish = new Wish(order.shard, order.strategy, order.leg, price, lots, order.reserved(), order);
        return check(wish, wish.firstPart(), wish.additional() > 0);
    }

    RejectReason quantity(ModelShard shard, Input.Leg leg, long lots, long part) {
        final var rules = shard.instrument.rules;
        if (lots <= 0 || lots % rules.quantityStepLots() != 0) {
            return RejectReason.QUANTITY_STEP;
        }
        if (lots < rules.minQuantityLots()) {
            return RejectReason.QUANTITY_BELOW_MINIMUM;
        }
        if (!shard.scope.has(RiskLimit.MAX_ORDER_LOTS)) {
            return RejectReason.NO_LIMITS;
        }
        return lots > rules.maxQuantityLots() || lots > shard.scope.limit(RiskLimit.MAX_ORDER_LOTS)
                ? RejectReason.QUANTITY_ABOVE_MAXIMUM
                : ModelFilters.marketQuantity(shard.instrument, leg, lots, part);
    }

    private RejectReason attempt(Wish wish, long part) {
        final ModelShard shard = wish.shard;
        final var rules = shard.instrument.rules;
        final TradingState state = world.narrowest(shard, wish.strategy);
        if (state == TradingState.HALTED && !reductions.passesHalt(wish)) {
            return RejectReason.HALTED;
        }
        if (!shard.account.isLeased()) {
            return RejectReason.NO_GATEWAY;
        }
        if (rules.status() != InstrumentStatus.TRADING || (rules.expiryNs() != 0 && world.nowNs >= rules.expiryNs())) {
            return RejectReason.INSTRUMENT_CLOSED;
        }
        final boolean reduces = reductions.reduces(wish);
        if (state != TradingState.ACTIVE
                && !(wish.strategy == ModelWorld.OPERATORS ? reduces : reductions.reducesSender(wish))) {
            return RejectReason.REDUCING;
        }
        if (shard.account.environment == VenueEnvironment.LIVE
                && shard.instrument.origin != MarketOrigin.EXCHANGE
                && !reduces) {
            return RejectReason.PRICES_NOT_LIVE;
        }

        if (!reduces && rules.expiryNs() != 0 && !rules.kind().isDated()) {
            return RejectReason.DELISTING;
        }

        final boolean mayOpen = wish.lots() > world.closable(shard, wish.strategy, wish.side())
                || (shard.account.mayLackFills && !ModelReductions.isUrgent(wish.leg()));
        if ((shard.isUnowned || shard.account.mayLackFills)
                && wish.strategy() != SyntheticOrder.NO_STRATEGY
                && mayOpen) {
            return shard.isUnowned ? RejectReason.UNOWNED_POSITION : RejectReason.SHARD_IN_DOUBT;
        }
        if (world.inDoubt(shard) > 0 && !reduces) {
            return RejectReason.SHARD_IN_DOUBT;
        }
        RejectReason reason = reductions.isForced(wish) ? RejectReason.NONE : price(wish);
        final boolean isUnpriced = reductions.isForced(wish) && wish.valuedAt() <= 0;
        reason = reason == RejectReason.NONE && !isUnpriced ? notional(wish, part) : reason;
        if (reason != RejectReason.NONE || reductions.closesAtMarket(wish)) {
            return reason;
        }
        if (world.open.values().stream().anyMatch(wish::hits)) {
            return RejectReason.SELF_TRADE;
        }
        return world.permits(RiskLimit.ORDERS_PER_WINDOW, shard, wish.strategy)
                ? RejectReason.NONE
                : RejectReason.ORDER_RATE;
    }

    private RejectReason price(Wish wish) {
        final ModelInstrument instrument = wish.shard.instrument;
        final ModelScope limits = wish.shard.scope;
        final long age = world.nowNs - instrument.toldNs;
        if (instrument.feed == FeedState.STALE || instrument.bid <= 0 || age > limits.limit(RiskLimit.STALE_AFTER_NS)) {
            return RejectReason.STALE_BOOK;
        }
        if (wish.isAtMarket()) {
            return RejectReason.NONE;
        }
        if (!isOnStep(instrument, wish.price)) {
            return RejectReason.PRICE_STEP;
        }
        final BigInteger twice = whole(wish.price).shiftLeft(1);
        final BigInteger worse = twice.subtract(instrument.twiceMiddle())
                .multiply(whole(wish.side().sign()));
        if (!fits(twice) || passes(worse, instrument.twiceMiddle(), limits.limit(RiskLimit.PRICE_COLLAR_PPM))) {
            return RejectReason.PRICE_COLLAR;
        }
        final BigInteger reference =
                instrument.mark > 0 ? whole(instrument.mark).shiftLeft(1) : instrument.twiceMiddle();
        final BigInteger away = twice.subtract(reference);
        final long bandPpm = away.signum() > 0 ? instrument.rules.bandUpPpm() : instrument.rules.bandDownPpm();
        final boolean isBound = instrument.rules.venue() != Venue.BINANCE_USDM
                || away.signum() == wish.side().sign();
        final boolean isOutside = isBound && bandPpm != 0 && passes(away.abs(), reference, bandPpm);
        return isOutside || ModelFilters.isOutOfBounds(instrument, wish.price)
                ? RejectReason.PRICE_BAND
                : RejectReason.NONE;
    }

    static boolean isOnStep(ModelInstrument instrument, long price) {
        return price > 0 && price % instrument.rules.priceStepTicks() == 0;
    }

    /** Whether a distance is more than a share of a price. */
    private static boolean passes(BigInteger distance, BigInteger price, long ppm) {
        return distance.multiply(PPM).compareTo(price.multiply(whole(ppm))) > 0;
    }

    private RejectReason notional(Wish wish, long part) {
        final var rules = wish.shard.instrument.rules;
        final BigInteger notional = wish.shard.instrument.notional(wish.valuedAt(), whole(wish.lots));
        final Input.Filters filters = wish.shard.instrument.filters;
        final boolean isAboveVenue = (!wish.isAtMarket() || filters.marketHasMaxNotional())
                && rules.maxNotionalUnits() > 0
                && notional.compareTo(whole(rules.maxNotionalUnits())) > 0;
        final boolean isAboveOwn =
                notional.compareTo(whole(wish.shard.scope.limit(RiskLimit.MAX_ORDER_NOTIONAL_UNITS))) > 0;
        if (isAboveVenue || !fits(notional) || (isAboveOwn && !reductions.reduces(wish))) {
            return RejectReason.NOTIONAL_ABOVE_MAXIMUM;
        }
        final boolean closes = reductions.closesAtVenue(wish);
        final boolean mayBeSmall =
                (closes && !wish.shard.instrument.isSpot()) || (wish.isAtMarket() && !filters.marketHasMinNotional());
        final BigInteger smallest = wish.leg.algorithm() == Algorithm.ICEBERG
                ? wish.shard.instrument.notional(wish.valuedAt(), whole(part))
                : notional;
        return !mayBeSmall && smallest.compareTo(whole(rules.minNotionalUnits())) < 0
                ? RejectReason.NOTIONAL_BELOW_MINIMUM
                : RejectReason.NONE;
    }

    private RejectReason position(Wish wish) {
        final ModelShard shard = wish.shard;
        if (wish.leg.reduceOnly() && !reductions.reduces(wish)) {
            return RejectReason.REDUCE_ONLY;
        }
        final BigInteger sign = whole(wish.side().sign());
        final BigInteger reached = world.positionLots(shard)
                .multiply(sign)
                .add(whole(world.working(shard, wish.side())))
                .add(whole(wish.additional()));
        final int direction = reached.multiply(sign).signum();
        if (!reductions.reducesOwner(wish)
                && ((shard.side == PositionSide.LONG && direction < 0)
                        || (shard.side == PositionSide.SHORT && direction > 0))) {
            return RejectReason.POSITION_SIDE;
        }
        if (reductions.closesAtMarket(wish)) {
            return RejectReason.NONE;
        }
        if (reached.compareTo(whole(shard.scope.limit(RiskLimit.MAX_POSITION_LOTS))) > 0
                || shard.instrument.units(reached).compareTo(whole(Long.MAX_VALUE)) > 0) {
            return RejectReason.POSITION_LIMIT;
        }
        if (isDuplicate(wish)) {
            return RejectReason.DUPLICATE_ORDER;
        }
        final boolean reduces = reductions.reduces(wish);
        for (ModelScope scope : world.scopesOf(shard, wish.strategy)) {
            final RejectReason reason = scope(
                    scope,
                    wish,
                    (scope.kind == Scope.STRATEGY && scope.id != ModelWorld.OPERATORS)
                            ? reductions.reducesSender(wish)
                            : reduces);
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        if (reduces) {
            return RejectReason.NONE;
        }
        return shard.instrument.isSpot() ? ModelWallets.check(world, wish) : margin(wish);
    }

    /** An order is no duplicate of itself. */
    private boolean isDuplicate(Wish wish) {
        final ModelShard shard = wish.shard;
        final List<Long> windows = ModelLimits.valuesOf(world, shard, wish.strategy, RiskLimit.DUPLICATE_WINDOW_NS);
        return wish.self == null
                && shard.recent.stream()
                        .anyMatch(opened -> opened.strategy() == wish.strategy
                                && opened.side() == wish.side()
                                && opened.type() == wish.leg.type()
                                && opened.price() == wish.price
                                && opened.quantity() == wish.lots
                                && windows.stream().anyMatch(window -> world.nowNs - opened.atNs() < window));
    }

    private RejectReason scope(ModelScope scope, Wish wish, boolean reduces) {
        final boolean isMore = wish.self == null || !wish.self.started;
        final long others = world.openOrders(scope) - (wish.self == null ? 0 : 1);
        if (scope.has(RiskLimit.OPEN_ORDERS) && isMore && others >= scope.limit(RiskLimit.OPEN_ORDERS)) {
            return RejectReason.OPEN_ORDERS;
        }
        return reduces ? RejectReason.NONE : exposure(scope, wish);
    }

    private RejectReason exposure(ModelScope scope, Wish wish) {
        final long more = wish.additional();
        RejectReason reason = RejectReason.NONE;
        if (scope.has(RiskLimit.GROSS_EXPOSURE_UNITS)) {
            final BigInteger gross = world.values.gross(scope, wish.shard, wish.side(), more);
            reason = within(gross, whole(scope.limit(RiskLimit.GROSS_EXPOSURE_UNITS)), RejectReason.GROSS_EXPOSURE);
        }
        if (reason == RejectReason.NONE && scope.has(RiskLimit.NET_EXPOSURE_UNITS)) {
            final BigInteger net = world.values.net(scope, wish.shard, wish.side(), more);
            reason = within(net, whole(scope.limit(RiskLimit.NET_EXPOSURE_UNITS)), RejectReason.NET_EXPOSURE);
        }
        if (reason == RejectReason.NONE && scope.has(RiskLimit.FUNDS_UNITS)) {
            final BigInteger used = world.values.used(scope, wish.shard, wish.side(), more);
            final BigInteger equity =
                    Amounts.sum(whole(scope.limit(RiskLimit.FUNDS_UNITS)), world.values.profit(scope, Values.FRESH));
            reason = within(used, equity, RejectReason.FUNDS);
        }
        return reason;
    }

    /** What is not known is a no. */
    private static RejectReason within(@Nullable BigInteger value, @Nullable BigInteger most, RejectReason reason) {
        if (value == null || most == null) {
            return RejectReason.STALE_VALUATION;
        }
        return value.compareTo(most) <= 0 ? RejectReason.NONE : reason;
    }

    /** Of a derivative. Without a limit only a leverage that an operator set is checked, once the wallet is known. */
    private RejectReason margin(Wish wish) {
        final ModelShard shard = wish.shard;
        final List<Long> uses = ModelLimits.valuesOf(world, shard, wish.strategy, RiskLimit.MARGIN_USE_PPM);
        final List<Long> distances =
                ModelLimits.valuesOf(world, shard, wish.strategy, RiskLimit.LIQUIDATION_DISTANCE_PPM);
        if (uses.isEmpty() && distances.isEmpty()) {
            final boolean isSetByHand = shard.leverage > 0 && shard.reported == null;
            if (!isSetByHand || !world.ledger.isOpened(shard.account.id, shard.instrument.settleAsset())) {
                return RejectReason.NONE;
            }
        } else if (!world.margins.isKnown(shard)) {
            return RejectReason.MARGIN_UNKNOWN;
        }
        final BigInteger equity = world.margins.equity(shard);
        final BigInteger needed = world.margins.initial(shard, wish.side(), wish.additional());
        if (equity == null || needed == null) {
            return RejectReason.STALE_VALUATION;
        }
        final BigInteger most =
                uses.isEmpty() ? equity : Amounts.share(equity.max(BigInteger.ZERO), Collections.min(uses));
        if (!fits(most) || needed.compareTo(most) > 0) {
            return RejectReason.MARGIN;
        }
        if (distances.isEmpty()) {
            return RejectReason.NONE;
        }
        final BigInteger distance = world.margins.liquidationDistanceAfter(shard, wish.side(), wish.additional());
        if (distance == null) {
            return RejectReason.STALE_VALUATION;
        }
        return distance.compareTo(whole(Collections.max(distances))) < 0
                ? RejectReason.LIQUIDATION_DISTANCE
                : RejectReason.NONE;
    }
}
