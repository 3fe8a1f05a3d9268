package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.BackstopPlan;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import org.jspecify.annotations.Nullable;

/** What happens when the venue fills or cancels a backstop, or has one that the log has lost. */
final class BackstopEvents implements ExitPolicy.BackstopRules {
    private final ExitParts parts;
    private final SyntheticOrders orders;
    private final OrderWorker worker;
    private final OwnerPlan plan;
    private final LostFills lost;
    private final Links links;
    private final NewExits exits;
    private final TradeEnds ends;
    private final LimitExits limits;

    BackstopEvents(ExitParts parts, OwnerPlan plan, LostFills lost, Links links, NewExits exits, TradeEnds ends) {
        this.parts = parts;
        orders = parts.state().orders();
        worker = parts.desk().worker();
        this.plan = plan;
        this.lost = lost;
        this.links = links;
        this.exits = exits;
        this.ends = ends;
        limits = new LimitExits(parts.state().scopes());
    }

    @Override
    public BackstopPlan plan() {
        return plan;
    }

    /** The fill replaces that of the owner's stops, and of the plain orders that were waiting to sell the same quantity. */
    @Override
    public void onFill(SyntheticOrder backstop, long lots) {
        final Shard shard = backstop.shard();
        final PortfolioLeg leg = shard.owners().find(backstop.ownerId());
        if (leg == null) {
            shrinkStops(backstop, lots);
        } else {
            leg.onBackstopFill();
        }
        ends.onFill(backstop, lots);
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            final boolean isOwn = order.ownerId() == backstop.ownerId();
            if (isOwn && leg != null && order.isArmed()) {
                worker.cancel(order, RejectReason.NONE);
            } else if ((isOwn || order.ownerId() == Owner.ANY)
                    && order.side() == backstop.side()
                    && order.attempt().isDeferred()
                    && !order.role().reduces()) {
                worker.cancel(order, RejectReason.REDUCE_ONLY);
            }
        }
    }

    /** Nearest first. A stop that is at the venue closes its own quantity. */
    private void shrinkStops(SyntheticOrder backstop, long lots) {
        long restLots = lots;
        for (SyntheticOrder stop = nearestStop(backstop); stop != null && restLots > 0; stop = nearestStop(backstop)) {
            final long part = Math.min(Claims.leavesLots(stop) - stop.purpose().extraLots(), restLots);
            restLots -= part;
            links.shrink(stop, part);
            links.cancelEntryOf(stop);
        }
    }

    private static @Nullable SyntheticOrder nearestStop(SyntheticOrder backstop) {
        final Shard shard = backstop.shard();
        SyntheticOrder nearest = null;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            final boolean isInFlight =
                    order.reservedLots() > 0 && !order.attempt().isDeferred() && !Claims.rests(order);
            if (BackstopPlan.isStopOf(order, backstop.ownerId(), backstop.side())
                    && !isInFlight
                    && (nearest == null
                            || OwnerStops.isNearer(
                                    order.side(),
                                    order.terms().triggerTicks(),
                                    nearest.terms().triggerTicks()))) {
                nearest = order;
            }
        }
        return nearest;
    }

    @Override
    public boolean reconsidersCancel(Shard shard) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.attempt().isDeferred() && wouldFail(order)) {
                return true;
            }
        }
        return shard.account().hasKillFile(shard.shardId());
    }

    @Override
    public void onPlaced(SyntheticOrder backstop) {
        backstop.shard()
                .owners()
                .get(backstop.ownerId())
                .setBackstopPlacedNs(parts.state().clock().nowNs());
    }

    @Override
    public void onFailed(SyntheticOrder backstop) {
        backstop.shard().owners().get(backstop.ownerId()).onBackstopFailed();
    }

    /** The lost part of a log may have cancelled an older backstop. */
    @Override
    public void onCancelledOutside(SyntheticOrder backstop) {
        if (backstop.orderId() >= orders.firstSafeId()
                || !parts.state().scopes().total().isRecovering()) {
            backstop.shard()
                    .owners()
                    .get(backstop.ownerId())
                    .setBackstopCancelledNs(parts.state().clock().nowNs());
        }
    }

    @Override
    public boolean isOutOfDate(SyntheticOrder deferred) {
        final Shard shard = deferred.shard();
        return shard.account().hasKillFile(shard.shardId())
                || wouldFail(deferred)
                || (deferred.role().reduces()
                        && deferred.attempt().quantityLots()
                                > Holdings.closableLots(deferred) + Holdings.openingLots(deferred));
    }

    /** Rule 9: whether the venue is known to reject an order, or to end it unfilled. */
    private boolean wouldFail(SyntheticOrder order) {

        return limits.hasMissed(order)
                || ((LimitExits.missesItsPrice(order) || order.shard().account().isRefused()) && ends.apply());
    }

    /** Adopts a lost backstop, and restores the stop that it followed. The gateway has reported the shard's fills before. */
    @Override
    public void onUnknownOrder(Shard shard, ExecutionReport report) {
        if (isLost(shard, report)) {
            final int holderId = restoreStops(shard, report);
            if (orders.release(report.orderId())) {
                parts.backstops().adopt(shard, holderId, report);
            }
            parts.desk().backstopAgenda().add(shard);
        }
    }

    @Override
    public boolean onEndedBackstop(Shard shard, ExecutionReport report) {
        final boolean isLost = isLost(shard, report);
        final boolean isNamed = lost.ownerId(shard, report) != ExecutionReport.UNKNOWN_OWNER;
        // That of an unknown owner whose position is gone must not pass to the other owners.
        if (isLost && (isNamed || shard.owners().unowned().exists())) {
            restoreStops(shard, report);
        }
        return isLost;
    }

    private boolean isLost(Shard shard, ExecutionReport report) {
        final SyntheticOrder known = orders.find(report.orderId());
        // The list of open orders can be older than the end of a backstop.
        final boolean isKnown = known != null
                && known.isBackstop()
                && known.state() != OrderState.NOT_SENT
                && known.state() != OrderState.REJECTED
                && known.shard() == shard
                && known.attempt().ownerId() == shard.account().ownerTag(report.ownerId());
        return !isKnown
                && report.priceTicks() > 0
                && report.quantityLots() > 0
                && report.orderId() > 0
                && report.orderId() < orders.firstSafeId();
    }

    /** Returns the owner that the backstop belongs to. */
    private int restoreStops(Shard shard, ExecutionReport report) {
        final int namedId = lost.ownerId(shard, report);
        final int ownerId = namedId == ExecutionReport.UNKNOWN_OWNER || namedId == Owner.ANY ? Owner.OPERATOR : namedId;
        // A backstop without a known owner belongs to the suspense account. If that is too small, every holder gets the
        // stop.
        final boolean holdsAll = Holdings.lots(shard, ownerId, report.side()) >= report.quantityLots();
        final boolean isHolder = namedId == ownerId || holdsAll;
        final boolean coversUnowned = !holdsAll && shard.owners().mayIncludeLateOwner();
        int holderId = ownerId;
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            final boolean mayShare = !isHolder || (coversUnowned && owner.id() == Owner.OPERATOR);
            if ((isHolder && owner.id() == ownerId)
                    || (mayShare && Holdings.lots(shard, owner.id(), report.side()) > 0)) {
                holderId = Holdings.lots(shard, holderId, report.side()) > 0 ? holderId : owner.id();
                restoreStop(shard, owner.id(), report);
            }
        }
        return holderId;
    }

    /** Nearer stops stay as they are. */
    private void restoreStop(Shard shard, int ownerId, ExecutionReport report) {
        final Side side = report.side();
        final long ticks = parts.desk().backstopAgenda().stopTicks(shard, ownerId, side, report.priceTicks());
        final long heldLots = Holdings.lots(shard, ownerId, side);
        final long lots = Math.min(report.quantityLots(), heldLots);
        long coveredLots = 0;
        long nearerLots = 0;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (BackstopPlan.isStopOf(order, ownerId, side)) {
                coveredLots += order.leavesLots();
                nearerLots += order.isArmed()
                                && OwnerStops.isNearer(
                                        side, ticks, order.terms().triggerTicks())
                        ? 0
                        : order.leavesLots();
            }
        }
        if (nearerLots < lots
                || (coveredLots < heldLots && shard.owners().unowned().exists())) {
            exits.stop(shard, ownerId, side, lots, ticks);
        }
    }
}
