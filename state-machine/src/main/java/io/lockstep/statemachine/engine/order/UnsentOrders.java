package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;

/**
 * Retries an order whose attempt provably never reached the venue, until the order's retry window closes. An attempt in doubt is never
 * retried, so the order cannot reach the venue twice. Between attempts the order stays open and keeps its reservation: its strategy
 * sees a working order, and has no reason to place a second one.
 */
public final class UnsentOrders {
    private static final long PAUSE_NS = 500_000_000;

    private final EngineClock clock;
    private final Timers timers;
    private final Levels levels;
    private final OrderWorker worker;

    UnsentOrders(EngineClock clock, Timers timers, Levels levels, OrderWorker worker) {
        this.clock = clock;
        this.timers = timers;
        this.levels = levels;
        this.worker = worker;
    }

    void onOpened(SyntheticOrder order) {
        if (!levels.has(Behaviour.UNSENT_ORDERS)) {
            order.terms.retryWindowNs = 0;
        } else if (ExitRules.isOperatorReduction(order.strategyId, order.terms)
                && order.listKind == ListKind.SINGLE
                && levels.has(Behaviour.PROTECTED_POSITIONS)) {
            order.terms.retryWindowNs = Proposal.RETRY_UNSENT_NS;
        }
    }

    /** The window starts with each attempt that does not itself follow an unsent one. */
    void beforeAttempt(SyntheticOrder order) {
        if (order.awaitsRetry()) {
            order.reason = RejectReason.NONE;
        }
        final boolean followsUnsent = order.attempt.number > 0 && order.attempt.state == OrderState.NOT_SENT;
        if (order.terms.retryWindowNs > 0 && !followsUnsent) {
            order.retryUntilNs = clock.nowNs() + order.terms.retryWindowNs;
        }
    }

    /** Whether the order's latest attempt, which has ended, is to be repeated. */
    public boolean mayRetry(SyntheticOrder order) {
        return order.attempt.state == OrderState.NOT_SENT
                && order.attempt.filledLots == 0
                && clock.nowNs() < order.retryUntilNs
                && reportedCause(order).isTransient();
    }

    /** Pauses first, so that a gateway without a connection is not flooded with attempts. */
    public void awaitRetry(SyntheticOrder order) {
        order.sliceTimerId = timers.schedule(clock.nowNs() + PAUSE_NS, TimerKind.ORDER_SLICE, order.orderId);
        if (order.sliceTimerId == Timers.NONE) {
            worker.end(order, OrderState.NOT_SENT, RejectReason.CAPACITY);
        } else if (order.state != OrderState.WAITING || order.reservedLots != order.leavesLots()) {
            order.state = OrderState.WAITING;
            order.reason = cause(order);
            order.reserve(order.leavesLots());
            worker.changed(order);
        }
    }

    /** The pause is over. */
    void retry(SyntheticOrder order) {
        if (!mayRetry(order)) {
            worker.end(order, OrderState.NOT_SENT, cause(order));
            return;
        }
        if (worker.rules().retires(order)) {
            return;
        }
        final RejectReason reason = worker.checkRetry(order);
        if (reason == RejectReason.NONE) {
            worker.sendAttempt(order, order.nextPart());
        } else if (endsWithFailover(reason)) {
            awaitRetry(order);
        } else {
            worker.end(order, OrderState.NOT_SENT, reason);
        }
    }

    private static boolean endsWithFailover(RejectReason reason) {
        return switch (reason) {
            case NO_GATEWAY, STALE_BOOK, STALE_VALUATION, SHARD_IN_DOUBT, ORDER_RATE -> true;
            default -> false;
        };
    }

    /** Why the order's latest attempt was not sent; NONE if it was, or if the gateway reported no cause. */
    public RejectReason cause(SyntheticOrder order) {
        return order.attempt.state == OrderState.NOT_SENT && levels.has(Behaviour.UNSENT_ORDERS)
                ? reportedCause(order).reason()
                : RejectReason.NONE;
    }

    private NotSentCause reportedCause(SyntheticOrder order) {
        final NotSentCause cause = NotSentCause.of(order.attempt.venueCode);
        return cause == NotSentCause.FUNDS && !levels.has(Behaviour.SHARED_WALLETS) ? NotSentCause.UNKNOWN : cause;
    }
}
