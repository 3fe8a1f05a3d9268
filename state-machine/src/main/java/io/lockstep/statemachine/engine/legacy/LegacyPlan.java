package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.BackstopPlan;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.RiskScopes;

/** Backstops for portfolios, and for each sender of a stop on the shared part. */
final class LegacyPlan extends BackstopPlan {
    private final SyntheticOrders orders;

    LegacyPlan(SyntheticOrders orders, RiskScopes scopes) {
        super(scopes);
        this.orders = orders;
    }

    @Override
    protected boolean needsTimer(Shard shard) {
        return coverCount > 0 || shard.backstops().first() != null;
    }

    @Override
    protected void compute(Shard shard) {
        final boolean isSpot = shard.instrument().kind().isSpot();
        side = shard.position().lots() < 0 && !isSpot ? Side.BUY : Side.SELL;
        netLots = Math.max(0, -side.sign() * shard.position().lots());
        orderCount = 0;
        coverCount = 0;
        isClosing = false;
        int holders = shard.owners().sharedLots(shard) == 0 ? 0 : 1;
        for (int id = 0; id < shard.owners().end(); id++) {
            final PortfolioLeg leg = shard.owners().find(id);
            if (leg != null && leg.lots() != 0) {
                holders++;
                if (leg.reliesOnStop()) {
                    addCover(shard, id);
                }
            }
        }
        hasOneHolder = holders == 1;

        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (order.shard() == shard) {
                ofShard.put(orderCount++, order);
                hasOneHolder &= order.terms().side() == side || order.attempt().liveLots() == 0 || isOfHolder(order);
                isClosing |= order.terms().side() == side
                        && order.terms().isImmediate()
                        && order.attempt().liveLots() > 0;
                if (order.terms().type().isStop() && !order.isHeld()) {
                    addCover(shard, order.strategyId());
                }
            }
        }
        isGuarded = hasOneHolder && !isSpot;
        for (SyntheticOrder backstop = shard.backstops().first(); backstop != null; backstop = orders.after(backstop)) {
            isGuarded &= backstop.filledLots() == 0 && backstop.leavesLots() >= netLots;
            addCover(shard, backstop.strategyId());
        }
        allocate(shard);
    }

    /** Another owner's entry could fill between two sales, and reduce-only would then let the second one through. */
    private static boolean isOfHolder(SyntheticOrder entry) {
        final PortfolioLeg leg = entry.shard().owners().find(entry.strategyId());
        return (leg == null ? entry.shard().owners().sharedLots(entry.shard()) : leg.lots()) != 0;
    }

    /** An operator's orders claim the shared part first and then the portfolios, in the order in which their fills are attributed. */
    private void allocate(Shard shard) {
        final long sharedLots = Math.max(0, -side.sign() * shard.owners().sharedLots(shard));
        final long step = OrderSizes.stepLots(shard);
        long freeLots = netLots;
        long freeSharedLots = sharedLots;
        for (int i = 0; i < orderCount; i++) {
            final SyntheticOrder order = ofShard.get(i);
            freeLots -= claimedLots(order);
            freeSharedLots -= shard.owners().find(order.strategyId()) == null ? claimedLots(order) : 0;
        }
        for (int i = 0; i < coverCount; i++) {
            final Cover cover = covers.get(i);
            final PortfolioLeg leg = shard.owners().find(cover.ownerId);
            long ownLots = freeSharedLots;
            if (leg != null) {
                ownLots = Math.max(0, -side.sign() * leg.lots() - claimedLots(cover.ownerId));
                final long takenLots = Math.clamp(-freeSharedLots, 0, ownLots);
                ownLots -= takenLots;
                freeSharedLots += takenLots;
            }
            followStops(shard, cover, leg, Math.clamp(Math.min(ownLots, freeLots), 0, maxLots(shard.instrument())));
            cover.lots = cover.lots / step * step;
            freeLots -= cover.lots;
            freeSharedLots -= leg == null ? cover.lots : 0;
        }
        if (shard.owners().unowned().exists()) {
            keepRecoveredBackstop(shard, freeLots);
        }
    }

    /** A restore can split a position into parts below the venue's minimum. The backstop that covers them together then stays. */
    private void keepRecoveredBackstop(Shard shard, long freeLots) {
        final Cover unowned = find(SyntheticOrder.NO_STRATEGY);
        if (unowned == null || !isTooSmall(shard, unowned)) {
            return;
        }
        long availableLots = freeLots;
        for (int i = 0; i < coverCount; i++) {
            availableLots += isTooSmall(shard, covers.get(i)) ? covers.get(i).lots : 0;
        }
        for (SyntheticOrder backstop = shard.backstops().first(); backstop != null; backstop = orders.after(backstop)) {
            if (backstop.strategyId() == unowned.ownerId
                    && backstop.terms().side() == side
                    && backstop.leavesLots() <= availableLots) {
                unowned.lots = Math.max(unowned.lots, backstop.leavesLots());
            }
        }
    }

    private boolean isTooSmall(Shard shard, Cover cover) {
        final long ticks = triggerTicks(shard, cover);
        return cover.lots > 0 && ticks > 0 && Protection.isBelowMinimum(shard, -side.sign() * cover.lots, ticks);
    }

    /**
     * The quantity that an order cannot share with a backstop. Spot orders lock their coins. On a derivative, resting orders claim nothing,
     * and neither does a close if the venue's reduce-only rule guards against selling twice.
     */
    @Override
    protected long claimedLots(SyntheticOrder order) {
        final Shard shard = order.shard();
        final boolean isReduceOnly =
                order.terms().isReduceOnly() || shard.exposure().workingLots(side) <= netLots;
        final boolean shares =
                !shard.instrument().kind().isSpot() && (!order.terms().isImmediate() || (isGuarded && isReduceOnly));
        if (order.terms().side() != side || shares) {
            return 0;
        }
        return order.terms().algorithm() == Algorithm.NONE
                ? order.reservedLots()
                : order.attempt().liveLots();
    }
}
