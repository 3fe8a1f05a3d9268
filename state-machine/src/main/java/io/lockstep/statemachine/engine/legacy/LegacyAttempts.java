package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Attempt;
import io.lockstep.statemachine.engine.order.BackstopAgenda;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.OrderEdits;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.RiskEngine;

/** Sends and retries orders. Whether one is an exit is inferred at each step. */
final class LegacyAttempts implements ExitPolicy.Attempts {
    private static final long TRY_AGAIN_NS = 1_000_000_000;
    private static final long DISPLACING_NS = 100_000_000;

    private final OrderWorker worker;
    private final RiskEngine risk;
    private final BackstopAgenda backstops;
    private final OrderLists lists;

    LegacyAttempts(ExitParts parts, OrderLists lists) {
        worker = parts.desk().worker();
        risk = parts.risk();
        backstops = parts.desk().backstopAgenda();
        this.lists = lists;
    }

    @Override
    public boolean waitsOnTrigger(SyntheticOrder order) {
        return lists.mustWaitForPartner(order);
    }

    @Override
    public void start(SyntheticOrder order) {
        if (retires(order) || lists.guard.cancels(order)) {
            return;
        }
        worker.cancelWake(order);
        if (lists.mustWaitForRoom(order)) {
            worker.changed(order);
            return;
        }
        final RejectReason reason = lists.awaitsOthers(order) ? RejectReason.REDUCE_ONLY : risk.checkWaiting(order);
        if (reason != RejectReason.NONE) {
            refuse(order, reason);
        } else {
            OrderEdits.setReason(order, RejectReason.NONE);
            worker.firstAttempt(order);
        }
    }

    private void refuse(SyntheticOrder order, RejectReason reason) {
        if (lists.mayPass(order, reason)) {
            order.reserve(0);
            final boolean displaces = lists.displaces(order);
            tryLater(order, displaces ? RejectReason.REDUCE_ONLY : reason, displaces ? DISPLACING_NS : TRY_AGAIN_NS);
        } else {
            lists.exits.onGivenUp(order);
            worker.end(order, OrderState.CANCELLED, reason);
        }
    }

    private void tryLater(SyntheticOrder order, RejectReason reason, long pauseNs) {
        if (lists.keepsDueStops()) {
            worker.cancelWake(order);
        }
        worker.wakeAfter(order, pauseNs);
        worker.setWaiting(order, reason);
    }

    @Override
    public void sendRest(SyntheticOrder order) {
        if (retires(order) || lists.guard.cancels(order)) {
            return;
        }
        final long lots = risk.withSmallRemainder(order, order.nextPart());
        final RejectReason reason = lists.awaitsShare(order) || lists.exits.exceedsUnreserved(order)
                ? RejectReason.REDUCE_ONLY
                : worker.checkAttempt(order, lots);
        if (reason != RejectReason.NONE) {
            refuse(order, reason);
        } else {
            worker.sendAttempt(order, lots);
        }
    }

    @Override
    public void onRemainder(SyntheticOrder order) {
        final Attempt attempt = order.attempt();
        if (attempt.state() == OrderState.FILLED
                || (attempt.filledLots() > 0 && order.reservedLots() > 0 && lists.exits.isResent(order))) {
            sendRest(order);
        } else if (lists.exits.returnsToBook(order)) {
            tryLater(order, RejectReason.NONE, TRY_AGAIN_NS);
        } else if (worker.unsent().mayRetry(order) && !lists.isReliedOn(order)) {
            worker.unsent().awaitRetry(order);
        } else if (order.retriesLeft() > 0 && attempt.isWorthRetrying()) {
            OrderEdits.setRetriesLeft(order, order.retriesLeft() - 1);
            sendRest(order);
        } else if (lists.isTriedAgain(order)) {
            OrderEdits.setRetriesLeft(order, Math.max(0, order.retriesLeft() - 1));
            tryLater(order, RejectReason.NONE, TRY_AGAIN_NS);
        } else {
            worker.end(order, attempt.state(), worker.unsent().cause(order));
        }
    }

    @Override
    public boolean retires(SyntheticOrder order) {
        return lists.exits.retires(order);
    }

    @Override
    public long prepare(SyntheticOrder order, long lots) {
        final long exitLots = risk.exitPartLots(order, lots);
        if (exitLots <= 0) {
            return risk.sentLots(order, lots);
        }
        lists.displacement.cancelCrossing(order);
        return exitLots;
    }

    @Override
    public void onChange(SyntheticOrder order) {
        backstops.onOrder(order);
    }

    @Override
    public void onExitReleased(Shard shard) {
        lists.closing.onExitReleased(shard);
    }

    @Override
    public void onEnd(SyntheticOrder order) {
        lists.onEnd(order);
    }
}
