package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.BackstopPlan;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TriggerList;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import io.lockstep.statemachine.engine.time.EngineClock;

/** Rule 9: one backstop for each owner with a stop, for what that owner's orders leave of its position. */
final class OwnerPlan extends BackstopPlan {
    private final SyntheticOrders orders;
    private final EngineClock clock;
    private final RoleClassifier classifier;
    private boolean isMoving;

    OwnerPlan(EngineState state, RoleClassifier classifier) {
        super(state.scopes());
        orders = state.orders();
        clock = state.clock();
        this.classifier = classifier;
    }

    @Override
    protected void compute(Shard shard) {
        final boolean isSpot = shard.instrument().kind().isSpot();
        side = isSpot ? Side.SELL : Holdings.closingSide(shard, Owner.ANY);
        netLots = isSpot
                ? Holdings.grossLots(shard, side) + (shard.accounts().isHeldKnown() ? Holdings.unownedLots(shard) : 0)
                : Holdings.lots(shard, Owner.ANY, side);
        coverCount = 0;
        isMoving = false;
        boolean isCovered = true;
        // An owner that has a backstop comes first, and so keeps it if there is not enough for all.
        for (SyntheticOrder backstop = shard.backstops().first(); backstop != null; backstop = orders.after(backstop)) {
            isCovered &= backstop.filledLots() == 0 && backstop.leavesLots() >= netLots;
            addCover(shard, backstop.ownerId());
        }
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            final PortfolioLeg leg = owner.leg();
            if (leg != null && leg.lots() != 0 && leg.reliesOnStop()) {
                isMoving |= leg.isExitFailing();
                addCover(shard, owner.id());
            }
        }
        readOrders(shard);
        isGuarded = hasOneHolder && isCovered && !isSpot;
        allocate(shard);
    }

    private void readOrders(Shard shard) {
        orderCount = 0;
        isClosing = false;

        hasOneHolder = Holdings.holders(shard) == 1;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            ofShard.put(orderCount++, order);
            final boolean isLive = order.attempt().liveLots() > 0;
            // An entry of another owner, or one in flight, could fill between two sales. Reduce-only would then let the
            // second one through.
            final boolean isOwnResting = !Holdings.isFlat(shard, OwnerStops.ownerOf(order))
                    && Claims.rests(order)
                    && order.attempt().state().isOnBook();
            hasOneHolder &= order.side() == side || !isLive || isOwnResting;
            isClosing |= order.side() == side && isLive && order.terms().isImmediate();
            isMoving |= order.terms().type() == OrderType.TRAILING_STOP
                    || order.attempt().isDeferred();
            if (order.isStop() && !order.isHeld() && Holdings.lots(order) > 0) {
                addCover(shard, order.ownerId());
            }
        }
    }

    private void allocate(Shard shard) {
        long freeLots = netLots;
        for (int i = 0; i < orderCount; i++) {
            freeLots -= claimedLots(ofShard.get(i));
        }
        int owners = 0;
        for (int i = 0; i < coverCount; i++) {
            final Cover cover = covers.get(i);
            final Owner owner = shard.owners().get(cover.ownerId);
            final boolean isPermitted = owners < scopes.backstopOwners(shard, owner.id()) || count(shard, cover) > 0;
            final long lots = isPermitted ? Math.min(unclaimedLots(shard, owner.id()), freeLots) : 0;
            followStops(shard, cover, owner.leg(), Holdings.toStep(shard, Math.min(lots, maxLots(shard.instrument()))));
            cover.lots = Holdings.toStep(shard, cover.lots);
            cover.placedNs = owner.backstopPlacedNs();
            cover.backsOff = owner.hasBackstopFailed();
            cover.isPaused = owner.isBackstopPaused(clock.nowNs());
            final boolean awaitsRetry = cover.backsOff
                    && clock.nowNs() - cover.placedNs < shard.backstops().pauseNs();
            final boolean mayGrow =
                    !cover.isPaused && !awaitsRetry && isPlaceable(shard, side, cover.lots, triggerTicks(shard, cover));
            final long usedLots = mayGrow ? cover.lots : Math.min(cover.lots, placedLots(shard, cover));
            freeLots -= usedLots;
            owners += usedLots > 0 ? 1 : 0;
        }
    }

    private long unclaimedLots(Shard shard, int ownerId) {
        long lots = Holdings.exactLots(shard, ownerId, side);

        long shardLots = 0;
        for (int i = 0; i < orderCount; i++) {
            final SyntheticOrder order = ofShard.get(i);
            if (order.ownerId() == Owner.ANY && !Claims.rests(order)) {
                shardLots += claimedLots(order);
            } else if (Claims.isOf(order, ownerId, side)) {
                lots -= claimedLots(order);
            }
        }
        return lots - Claims.takenLots(shard, ownerId, side, shardLots);
    }

    /** Spot orders lock their coins. On a derivative, an order claims nothing if the venue's reduce-only rule prevents a double sale. */
    @Override
    protected long claimedLots(SyntheticOrder order) {
        if (order.side() != side || order.reservedLots() == 0) {
            return 0;
        }
        final Shard shard = order.shard();
        if (order.attempt().state().isFinal()
                && (!order.role().reduces() || shard.account().hasKillFile(shard.shardId()))) {
            return 0; // its retry may be long in coming, and displaces the backstop then
        }
        final boolean shares = !shard.instrument().kind().isSpot()
                && (order.terms().isImmediate()
                        ? isGuarded && classifier.isReduceOnly(order)
                        : !order.role().isExit()
                                || (Holdings.holders(shard) <= 1 && classifier.isReduceOnly(order))
                                || !TriggerList.isMarketable(order));
        return shares
                ? 0
                : order.terms().algorithm() == Algorithm.NONE
                        ? order.reservedLots()
                        : order.attempt().liveLots();
    }

    /** Other owners may have reversed the net position after the backstop had fired, so its owner's orders still wait for its end. */
    @Override
    protected boolean competes(SyntheticOrder order, SyntheticOrder backstop) {
        return order.side() == side ? super.competes(order, backstop) : order.ownerId() == backstop.ownerId();
    }

    /** A shard whose backstops are all confirmed as planned costs nothing until it changes. */
    @Override
    protected boolean needsTimer(Shard shard) {
        int confirmed = 0;
        for (SyntheticOrder backstop = shard.backstops().first(); backstop != null; backstop = orders.after(backstop)) {
            final Cover cover = find(backstop.ownerId());
            if (cover == null
                    || backstop.state() != OrderState.WORKING
                    || Claims.isLeaving(backstop)
                    || count(shard, cover) != 1
                    || backstop.leavesLots() != cover.lots
                    || backstop.terms().triggerTicks() != triggerTicks(shard, cover)) {
                return true;
            }
            confirmed++;
        }
        return confirmed < coverCount
                || (coverCount > 0 && (isMoving || shard.backstops().failures() > 0));
    }

    private int count(Shard shard, Cover cover) {
        int count = 0;
        for (SyntheticOrder backstop = shard.backstops().first(); backstop != null; backstop = orders.after(backstop)) {
            count += backstop.ownerId() == cover.ownerId ? 1 : 0;
        }
        return count;
    }

    private long placedLots(Shard shard, Cover cover) {
        long lots = 0;
        for (SyntheticOrder backstop = shard.backstops().first(); backstop != null; backstop = orders.after(backstop)) {
            lots += backstop.ownerId() == cover.ownerId ? backstop.leavesLots() : 0;
        }
        return lots;
    }
}
