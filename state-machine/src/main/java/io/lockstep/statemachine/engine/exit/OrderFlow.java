package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.Attempt;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.NotSentCause;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.risk.RiskEngine;

/** Sends and retries entries and plain reductions, which end when a check fails. It leaves exits to the reconciler. */
final class OrderFlow implements ExitPolicy.Attempts {
    private final SyntheticOrders orders;
    private final OrderWorker worker;
    private final RiskEngine risk;
    private final Links links;
    private final Room room;
    private final ExitSender sender;
    private final TradeEnds ends;
    private final Reconciler reconciler;

    OrderFlow(ExitParts parts, Links links, Room room, ExitSender sender, TradeEnds ends, Reconciler reconciler) {
        this.ends = ends;
        orders = parts.state().orders();
        worker = parts.desk().worker();
        risk = parts.risk();
        this.links = links;
        this.room = room;
        this.sender = sender;
        this.reconciler = reconciler;
    }

    @Override
    public boolean waitsOnTrigger(SyntheticOrder order) {
        links.onTrigger(order);
        TradeEnds.onTrigger(order);
        return order.role().isExit() || links.awaitsOthers(order);
    }

    @Override
    public void start(SyntheticOrder order) {
        if (order.role().isExit()) {
            reconciler.add(order.shard());
        } else if (!links.awaitsOthers(order) && !retires(order)) {
            worker.cancelWake(order);
            final RejectReason reason = risk.checkWaiting(order);
            if (reason == RejectReason.NONE) {
                OrderEdits.setReason(order, reason);
                worker.firstAttempt(order);
            } else {
                worker.end(order, OrderState.CANCELLED, reason);
            }
        }
    }

    @Override
    public void sendRest(SyntheticOrder order) {
        if (order.role().isExit()) {
            sender.resume(order);
        } else if (!retires(order)) {
            final long lots = risk.withSmallRemainder(order, order.nextPart());
            final RejectReason reason = worker.checkAttempt(order, lots);
            if (reason == RejectReason.NONE) {
                worker.sendAttempt(order, lots);
            } else {
                worker.end(order, OrderState.CANCELLED, reason);
            }
        }
    }

    @Override
    public void onRemainder(SyntheticOrder order) {
        final Attempt attempt = order.attempt();
        if (order.role().isExit()) {
            sender.onRemainder(order);
        } else if (attempt.state() == OrderState.FILLED) {
            sendRest(order);
        } else if (hasSparedBackstop(order)) {
            worker.end(order, OrderState.EXPIRED, RejectReason.NONE); // as it would have at the venue
        } else if (worker.unsent().mayRetry(order)) {
            worker.unsent().awaitRetry(order);
        } else if (order.retriesLeft() > 0 && attempt.isWorthRetrying()) {
            OrderEdits.setRetriesLeft(order, order.retriesLeft() - 1);
            sendRest(order);
        } else {
            worker.end(order, attempt.state(), worker.unsent().cause(order));
        }
    }

    /** Rule 9: whether an attempt was withdrawn, because it could not have traded in place of a backstop. */
    private boolean hasSparedBackstop(SyntheticOrder order) {
        return order.attempt().state() == OrderState.NOT_SENT
                && order.attempt().venueCode() == NotSentCause.BACKSTOP.code()
                && order.shard().backstops().first() != null
                && LimitExits.missesItsPrice(order)
                && ends.apply();
    }

    /** A reduction is also limited to what is left of its position. */
    @Override
    public boolean retires(SyntheticOrder order) {
        if (order.orderId() < orders.firstSafeId()) {
            worker.cancel(order, RejectReason.NONE);
        } else if (order.role() == OrderRole.REDUCTION) {
            final long freeLots = Claims.freeLots(order.shard(), order.ownerId(), order.side()) + order.reservedLots();
            final long lots = Math.min(freeLots, Holdings.closableLots(order));
            if (lots < order.leavesLots() && Holdings.toStep(order.shard(), lots) == 0) {
                worker.cancel(order, RejectReason.REDUCE_ONLY);
            } else if (lots < order.leavesLots()) {
                OrderEdits.setQuantityLots(order, order.filledLots() + Holdings.toStep(order.shard(), lots));
            }
        }
        return order.isEnded();
    }

    @Override
    public long prepare(SyntheticOrder order, long lots) {
        if (order.hedgeRole() != HedgeRole.NONE) {
            room.cancelCrossing(order);
        }
        if (!order.role().reduces()) {
            return lots;
        }
        final long exitLots = order.purpose().isSweep() ? lots : risk.exitPartLots(order, lots);
        if (exitLots == 0) {
            return risk.sentLots(order, lots);
        }
        room.cancelCrossing(order);
        return exitLots;
    }

    @Override
    public void onChange(SyntheticOrder order) {
        reconciler.onChange(order);
    }

    @Override
    public void onEnd(SyntheticOrder order) {
        if (order.listKind() != ListKind.SINGLE) {
            links.onEnd(order);
        }
        reconciler.onEnd(order);
    }

    @Override
    public boolean reconcile() {
        return reconciler.work();
    }

    @Override
    public boolean isReconciled() {
        return reconciler.isIdle();
    }
}
