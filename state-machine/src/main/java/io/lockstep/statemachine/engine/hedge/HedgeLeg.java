package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.LegPrice;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.NextExits;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.Valuation;
import org.jspecify.annotations.Nullable;

/** One leg of a hedged position. Its signed units are 10^-8 of the larger of the two base assets: of 1000SHIB, if the other is SHIB. */
public final class HedgeLeg {
    /** A new order stays 2% above the minimum value, because the price may fall before it arrives. */
    private static final long HEADROOM_DIVISOR = 50;

    private static final long RESPONSE_NS = 2_000_000_000L;

    private final Shard shard;
    private final int ownerId;
    private final long divisor;

    /** The position after the last review or own fill. Any other change has come from outside. */
    long knownUnits;

    /** Consecutive orders without a fill. */
    long failures;

    long retryAtNs;

    /** Why the engine itself rejected the last of those orders; NONE if it did not, and at behaviour level 10. */
    RejectReason rejection = RejectReason.NONE;

    /** Whether a stop or a close ends the trade on this leg, without waiting for the other. */
    boolean closesAlone;

    /** Empty at behaviour level 10. */
    final SentPrices sentPrices = new SentPrices();

    /** By kind of scope, because a leg counts towards one scope of each kind. The legs of a scope record the same review. */
    final PendingPeak[] jointPeaks = new PendingPeak[Scope.values().length];

    /** The best review for this leg alone, which a higher gain of another leg in doubt must not displace. */
    final PendingPeak[] ownPeaks = new PendingPeak[Scope.values().length];

    final PendingOrders[] pendingDayStarts = new PendingOrders[Scope.values().length];

    final long[] nextExits = new long[NextExits.FIELDS];

    HedgeLeg(Shard shard, Shard other, int ownerId) {
        this.shard = shard;
        this.ownerId = ownerId;
        divisor = CoinMultiples.divisor(shard.instrument(), other.instrument());
        knownUnits = units();
        for (int i = 0; i < ownPeaks.length; i++) {
            jointPeaks[i] = new PendingPeak();
            ownPeaks[i] = new PendingPeak();
            pendingDayStarts[i] = new PendingOrders();
        }
    }

    public Shard shard() {
        return shard;
    }

    int ownerId() {
        return ownerId;
    }

    /** Null unless the owner is a portfolio or bot. */
    @Nullable
    PortfolioLeg portfolioLeg() {
        return shard.owners().find(ownerId);
    }

    public long units() {
        return shard.owners().units(ownerId) / divisor;
    }

    public long unitsPerLot() {
        return shard.instrument().unitsPerLot() / divisor;
    }

    /** Saturates, so that sums of a few results cannot overflow. */
    long unitsOf(long lots) {
        final long maxLots = Long.MAX_VALUE / 4 / unitsPerLot();
        return Math.clamp(lots, -maxLots, maxLots) * unitsPerLot();
    }

    long stepUnits() {
        return unitsOf(OrderSizes.stepLots(shard));
    }

    /** Rounds toward zero, to the step. */
    long lotsOf(long units) {
        return OrderSizes.toStep(shard, units / unitsPerLot());
    }

    /** Unlike {@link #inFlightUnits}, it leaves out an order that waits for a retry, which cannot fill. */
    long liveUnits(Side side) {
        return liveUnits(side, Long.MAX_VALUE);
    }

    long liveUnits(Side side, long lastOrderId) {
        long lots = 0;
        for (SyntheticOrder order = firstOrder(); order != null; order = nextOrder(order)) {
            if (order.orderId() <= lastOrderId && isImmediate(order, side)) {
                lots += order.attempt().liveLots();
            }
        }
        return unitsOf(lots);
    }

    /** The part of {@link #liveUnits} that the engine has sent to remove an imbalance. */
    long liveHedgeUnits(Side side) {
        long lots = 0;
        for (SyntheticOrder order = firstOrder(); order != null; order = nextOrder(order)) {
            if (order.hedgeRole() == HedgeRole.HEDGE && isImmediate(order, side)) {
                lots += order.attempt().liveLots();
            }
        }
        return unitsOf(lots);
    }

    /** An attempt that waits for a backstop's cancellation has not been sent, so it cannot have filled. */
    static boolean isImmediate(SyntheticOrder order, Side side) {
        return order.side() == side
                && order.terms().isImmediate()
                && !order.isBackstop()
                && !order.attempt().isDeferred();
    }

    /** The highest id of its open orders; 0 if there are none. */
    long lastOrderId() {
        long orderId = 0;
        for (SyntheticOrder order = firstOrder(); order != null; order = nextOrder(order)) {
            orderId = Math.max(orderId, order.orderId());
        }
        return orderId;
    }

    /** The PnL of signed lots between two prices, in the reporting asset; 0 if it is unknown. */
    long moveUnits(Valuation valuation, long fromTicks, long toTicks, long lots) {
        final Instrument instrument = shard.instrument();
        final long fromUnits = instrument.notionalUnits(fromTicks, Math.abs(lots));
        final long toUnits = instrument.notionalUnits(toTicks, Math.abs(lots));
        if (fromTicks == 0 || toTicks == 0 || fromUnits == Money.OVERFLOW || toUnits == Money.OVERFLOW) {
            return 0;
        }
        final long units = valuation.inReporting(instrument.settleAssetId(), toUnits - fromUnits, true);
        return units == Money.OVERFLOW ? 0 : Long.signum(lots) * units;
    }

    /** 0 without a price. */
    long ticksAtBasis() {
        final LegPrice price = shard.book().leg();
        return price == null ? 0 : price.ticksAtBasis();
    }

    /** The smallest order that opens a position. */
    long minUnits() {
        final Instrument instrument = shard.instrument();
        final long valueUnits = instrument.minNotionalUnits() + instrument.minNotionalUnits() / HEADROOM_DIVISOR;
        final long byValue = valueUnits == 0 || shard.book().bidTicks() <= 0
                ? 0
                : OrderSizes.lotsWorth(shard, valueUnits, shard.book().bidTicks());
        final long lots = Math.max(
                byValue + 1,
                Math.max(instrument.minQuantityLots(), instrument.filters().marketMinLots()));
        return Math.ceilDiv(unitsOf(lots), stepUnits()) * stepUnits();
    }

    /** Whether the venue would accept no close of what it holds. */
    public boolean isFlat() {
        return !OrderSizes.isTradable(shard, lotsOf(-units()));
    }

    /** Whether it holds whole steps of a derivative that are below the minimum order, because another owner offsets them. */
    public boolean hasOffsetRest() {
        final long lots = OrderSizes.toStep(shard, lotsOf(units()));
        return lots != 0
                && !shard.instrument().kind().isSpot()
                && Long.signum(lots) * shard.position().lots() < Math.abs(lots)
                && isFlat();
    }

    /** The part of the position that a side closes, and that no immediate order is closing yet. */
    long freeLots(Side side) {
        return Math.max(0, lotsOf(-side.sign() * units() - inFlightUnits(side)));
    }

    /** The order that comes closest to a change; 0 if the venue would not accept it. It neither reverses the position by rounding, nor strands a rest. */
    long nearestLots(Side side, long units, boolean onlyReduces) {
        final long freeLots = freeLots(side);
        final long nearest = lotsOf(units + (stepUnits() - 1) / 2);
        // A fee in the coin can leave less than one step.
        final boolean hasFreeUnits = -side.sign() * units() > inFlightUnits(side);
        if (onlyReduces || (hasFreeUnits && lotsOf(units) <= freeLots)) {
            final boolean leavesEnough =
                    nearest < freeLots && OrderSizes.isTradable(shard, side.sign() * (freeLots - nearest));
            final long lots = leavesEnough || !OrderSizes.isTradable(shard, side.sign() * nearest)
                    ? Math.min(nearest, freeLots)
                    : freeLots;
            return OrderSizes.isTradable(shard, side.sign() * lots) ? lots : 0;
        }
        return unitsOf(nearest) >= minUnits() ? nearest : nearestLots(side, units, true);
    }

    /** The owner's immediate orders, including those in doubt: a quantity that may have traded is never sent again. */
    long inFlightUnits(Side side) {
        long lots = 0;
        for (SyntheticOrder order = firstOrder(); order != null; order = nextOrder(order)) {
            if (order.side() == side && order.terms().isImmediate()) {
                lots += order.hedgeRole() == HedgeRole.NONE
                        ? order.attempt().liveLots()
                        : Math.max(0, order.leavesLots());
            }
        }
        return unitsOf(lots);
    }

    /** Whether only exits are open. */
    public boolean isIdle() {
        SyntheticOrder order = firstOrder();
        while (order != null && order.role().isExit() && order.hedgeRole() == HedgeRole.NONE) {
            order = nextOrder(order);
        }
        return order == null;
    }

    @Nullable
    SyntheticOrder firstOrder() {
        return skipOthers(shard.orders().first());
    }

    @Nullable
    SyntheticOrder nextOrder(SyntheticOrder order) {
        return skipOthers(order.nextInShard());
    }

    private @Nullable SyntheticOrder skipOthers(@Nullable SyntheticOrder from) {
        SyntheticOrder order = from;
        while (order != null && order.ownerId() != ownerId) {
            order = order.nextInShard();
        }
        return order;
    }

    /** The best price that an order of this side meets. */
    long touchTicks(Side side) {
        return side == Side.BUY ? shard.book().askTicks() : shard.book().bidTicks();
    }

    /** Part of the released API of tick strategies. */
    public long failures() {
        return failures;
    }

    /** Whether two orders in a row have failed, and the next one is about to be sent or is in flight. Only reports use it. */
    public boolean isFailing(long nowNs) {
        return failures > 1
                && (nowNs - retryAtNs < RESPONSE_NS || inFlightUnits(Side.BUY) + inFlightUnits(Side.SELL) > 0);
    }

    public RejectReason rejection() {
        return rejection;
    }

    void clearNextExits() {
        for (int i = 0; i < nextExits.length; i++) {
            nextExits[i] = 0;
        }
    }

    void clearFailures() {
        rejection = RejectReason.NONE;
        failures = 0;
        retryAtNs = 0;
    }
}
