package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.outbox.Outbox;
import io.lockstep.statemachine.engine.risk.Rate;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;

/**
 * Works an open order by attempts: sends the first one when its time has come, and decides after every change of an
 * attempt what comes next. The order, the shard's exposure and the outbox change together.
 */
final class OrderWorker {
    private static final long TRY_AGAIN_NS = 1_000_000_000;
    private static final long DISPLACING_NS = 100_000_000;

    private final EngineClock clock;
    private final Limits limits;
    private final Timers timers;
    private final SyntheticOrders orders;
    private final Triggers triggers;
    private final RiskEngine risk;
    private final RiskScopes scopes;
    private final Outbox outbox;
    private final Outputs out;
    private final OrderListener listener;
    private final OrderLists lists;
    private final UnsentOrders unsent;
    private final Levels levels;
    final BackstopAgenda backstops;
    final PortfolioGuard guard;

    OrderWorker(
            EngineClock clock,
            Limits limits,
            Timers timers,
            SyntheticOrders orders,
            Triggers triggers,
            RiskEngine risk,
            RiskScopes scopes,
            Outbox outbox,
            Outputs out,
            OrderListener listener,
            Levels levels) {
        this.clock = clock;
        this.limits = limits;
        this.timers = timers;
        this.orders = orders;
        this.triggers = triggers;
        this.risk = risk;
        this.scopes = scopes;
        this.outbox = outbox;
        this.out = out;
        this.listener = listener;
        this.levels = levels;
        backstops = new BackstopAgenda(orders, scopes);
        guard = new PortfolioGuard(orders, this, scopes, levels);
        lists = new OrderLists(orders, this, risk, levels);
        unsent = new UnsentOrders(clock, timers, levels, this);
    }

    OrderLists lists() {
        return lists;
    }

    /** A new order whose terms were checked: it is held, waits for its price, or is sent. */
    void begin(SyntheticOrder order, boolean held) {
        order.held = held;
        unsent.onOpened(order);
        order.shard().countReduceOnly(order.terms.reduceOnly ? 1 : 0);
        scopes.changeOpenOrders(order.shard(), order.strategyId, 1);
        if (order.terms.timeInForce == TimeInForce.GTD) {
            order.expiryTimerId = timers.schedule(order.terms.expiresNs, TimerKind.ORDER_EXPIRY, order.orderId);
        }
        if (held) {
            changed(order);
        } else if (order.terms.type.isTriggered()) {
            triggers.add(order);
            changed(order);
        } else {
            firstAttempt(order);
        }
    }

    /** A held order's turn has come. */
    void release(SyntheticOrder order) {
        order.held = false;
        if (order.terms.type.isTriggered()) {
            triggers.add(order);
            changed(order);
        } else {
            checkAndStart(order);
        }
    }

    /** The price has come that an order waited for, and it waits no longer. */
    void trigger(SyntheticOrder order) {
        final boolean waits = lists.mustWaitForPartner(order);
        order.triggered = true;
        if (waits) {
            changed(order);
        } else {
            checkAndStart(order);
        }
    }

    /** What was checked when it was accepted is checked again, because it waited. */
    void checkAndStart(SyntheticOrder order) {
        if (lists.exits.retires(order) || guard.cancels(order)) {
            return;
        }

        timers.cancel(order.sliceTimerId);
        order.sliceTimerId = Timers.NONE;
        if (lists.mustWaitForRoom(order)) {
            changed(order);
            return;
        }
        final RejectReason reason = lists.awaitsOthers(order) ? RejectReason.REDUCE_ONLY : risk.checkWaiting(order);
        if (reason != RejectReason.NONE) {
            refuse(order, reason);
        } else {
            order.reason = RejectReason.NONE;
            firstAttempt(order);
        }
    }

    /** It may not be sent now. */
    private void refuse(SyntheticOrder order, RejectReason reason) {
        if (lists.mayPass(order, reason)) {
            order.reserve(0);
            final boolean displaces = lists.displaces(order);
            tryLater(order, displaces ? RejectReason.REDUCE_ONLY : reason, displaces ? DISPLACING_NS : TRY_AGAIN_NS);
        } else {
            lists.exits.onGivenUp(order);
            end(order, OrderState.CANCELLED, reason);
        }
    }

    private void tryLater(SyntheticOrder order, RejectReason reason, long pauseNs) {
        order.reserve(0);
        if (lists.keepsDueStops()) {
            timers.cancel(order.sliceTimerId); // of its next slice
        }
        order.sliceTimerId = timers.schedule(clock.nowNs() + pauseNs, TimerKind.ORDER_SLICE, order.orderId);
        if (order.state != OrderState.WAITING || order.reason != reason) {
            order.state = OrderState.WAITING;
            order.reason = reason;
            changed(order);
        }
    }

    private void firstAttempt(SyntheticOrder order) {
        if (order.terms.algorithm == Algorithm.TWAP) {
            order.reserve(order.leavesLots());
            slice(order);
        } else {
            sendAttempt(order, risk.withSmallRemainder(order, order.nextPart()));
        }
    }

    /** A slice's time has come, or that of another try. The next one's is set first, so that whatever becomes of this one, the order goes on. */
    void onSliceTimer(SyntheticOrder order) {
        order.sliceTimerId = Timers.NONE;
        if (order.isReady()) {
            checkAndStart(order);
        } else if (order.awaitsRetry()) {
            unsent.retry(order);
        } else if (order.goal != SyntheticOrder.Goal.CANCEL) {
            slice(order);
        }
    }

    private void slice(SyntheticOrder order) {
        final long share = risk.withSmallRemainder(order, order.nextSlice());
        order.slicesLeft--;
        if (order.slicesLeft > 0) {
            final long intervalNs = order.terms.durationNs / order.terms.slices;
            order.sliceTimerId = timers.schedule(clock.nowNs() + intervalNs, TimerKind.ORDER_SLICE, order.orderId);
        }
        if (!order.attempt.state.isFinal()) {
            return; // the one before it is still on its way: the next makes up for this one
        }
        final RejectReason reason = share == 0 ? RejectReason.QUANTITY_BELOW_MINIMUM : checkAttempt(order, share);
        if (reason == RejectReason.NONE) {
            sendAttempt(order, share);
        } else if (order.sliceTimerId == Timers.NONE) {
            end(order, OrderState.EXPIRED, reason);
        } else if (order.attempt.number == 0) {
            changed(order);
        }
    }

    /** Ends an order as soon as its present attempt is off the book. Wanted again, it is asked for again if the venue refused. */
    void cancel(SyntheticOrder order, RejectReason reason) {
        if (order.isEnded()) {
            return;
        }
        if (order.goal == SyntheticOrder.Goal.CANCEL) {
            requestCancel(order);
            return;
        }
        order.goal = SyntheticOrder.Goal.CANCEL;
        order.reason = reason;
        if (order.attempt.state.isFinal()) {
            end(order, order.expired ? OrderState.EXPIRED : OrderState.CANCELLED, reason);
        } else {
            order.reserve(order.openLots());
            requestCancel(order);
        }
    }

    /** Gives an order that was checked another price and quantity: at once, or when its attempt is off the book. */
    void replace(SyntheticOrder order, long priceTicks, long quantityLots) {
        if (order.attempt.state.isFinal()) {
            order.terms.priceTicks = priceTicks;
            order.terms.quantityLots = quantityLots;
            order.reserve(order.reservedLots == 0 ? 0 : order.leavesLots());
            changed(order);
            return;
        }
        order.goal = SyntheticOrder.Goal.REPLACE;
        order.newPriceTicks = priceTicks;
        order.newQuantityLots = quantityLots;
        order.reserve(order.openLots());
        requestCancel(order);
    }

    /** What is wanted of one of a list has changed with the others; nothing, and it ends. */
    void resize(SyntheticOrder order, long quantityLots) {
        if (order.isEnded() || order.goal == SyntheticOrder.Goal.CANCEL) {
            return;
        }
        if (quantityLots <= order.filledLots) {
            cancel(order, RejectReason.LIST_ENDED);
        } else if (order.held) {
            order.terms.quantityLots = quantityLots;
        } else {
            replace(order, order.wantedTicks(), quantityLots);
        }
    }

    /** The attempt of an open order changed, or more of the order was filled: what comes next. */
    void goOn(SyntheticOrder order) {
        final Attempt attempt = order.attempt;
        if ((order.isReady() && lists.keepsDueStops()) || order.awaitsRetry()) {
            timers.cancel(order.sliceTimerId); // of another try: a fill was told late, and it is decided anew
            order.sliceTimerId = Timers.NONE;
        }
        if (!attempt.state.isFinal()) {
            LiveAttempts.shrink(order);
            order.state = LiveAttempts.orderState(order);
            order.reserve(order.openLots());
            requestCancel(order);
            changed(order);
        } else if (order.goal == SyntheticOrder.Goal.REPLACE) {
            beginReplacement(order); // also of one that is filled: more may be wanted by now
        } else if (order.leavesLots() <= 0) {
            end(order, OrderState.FILLED, RejectReason.NONE);
        } else if (order.goal == SyntheticOrder.Goal.CANCEL) {
            end(order, order.expired ? OrderState.EXPIRED : OrderState.CANCELLED, order.reason);
        } else if (order.terms.algorithm == Algorithm.TWAP && attempt.state != OrderState.REJECTED) {
            awaitSlice(order);
        } else if (attempt.state == OrderState.FILLED
                || (attempt.filledLots > 0 && order.reservedLots > 0 && lists.exits.isResent(order))) {
            nextAttempt(order); // a part was filled
        } else if (lists.exits.returnsToBook(order)) {
            tryLater(order, RejectReason.NONE, TRY_AGAIN_NS);
        } else if (unsent.mayRetry(order) && !lists.isReliedOn(order)) {
            unsent.awaitRetry(order);
        } else if (order.retriesLeft > 0 && attempt.isWorthRetrying()) {
            order.retriesLeft--;
            nextAttempt(order);
        } else if (lists.isTriedAgain(order)) {
            order.retriesLeft = Math.max(0, order.retriesLeft - 1);
            tryLater(order, RejectReason.NONE, TRY_AGAIN_NS);
        } else {
            end(order, attempt.state, unsent.cause(order));
        }
    }

    private void awaitSlice(SyntheticOrder order) {
        if (order.sliceTimerId == Timers.NONE) {
            end(order, OrderState.EXPIRED, order.slicesLeft > 0 ? RejectReason.CAPACITY : RejectReason.NONE);
        } else {
            order.state = OrderState.WAITING;
            order.reserve(order.leavesLots());
            changed(order);
        }
    }

    void settleAnswered(Attempt attempt) {
        attempt.settleAnswered(outbox);
    }

    /** Asks the venue to take an attempt off the book that is to go, unless it is asked already. */
    void requestCancel(SyntheticOrder order) {
        final Attempt attempt = order.attempt;
        final boolean mayBeThere = attempt.state.isOnBook() || attempt.state == OrderState.IN_DOUBT;
        if (order.goal != SyntheticOrder.Goal.FILL && mayBeThere && attempt.cancelEntry == null) {
            attempt.cancelEntry = outbox.cancel(order);
            attempt.cancelRequest = RequestState.PENDING;
        }
    }

    private void beginReplacement(SyntheticOrder order) {
        order.goal = SyntheticOrder.Goal.FILL;
        order.terms.priceTicks = order.newPriceTicks;
        order.terms.quantityLots = order.newQuantityLots;
        if (order.leavesLots() <= 0) {
            end(order, OrderState.FILLED, RejectReason.NONE);
        } else if (order.terms.algorithm == Algorithm.TWAP) {
            awaitSlice(order);
        } else {
            nextAttempt(order);
        }
    }

    private void nextAttempt(SyntheticOrder order) {
        if (lists.exits.retires(order) || guard.cancels(order)) {
            return;
        }

        final long lots = risk.withSmallRemainder(order, order.nextPart());
        final RejectReason reason = lists.awaitsShare(order) || lists.exits.exceedsUnreserved(order)
                ? RejectReason.REDUCE_ONLY
                : checkAttempt(order, lots);
        if (reason != RejectReason.NONE) {
            refuse(order, reason);
        } else {
            sendAttempt(order, lots);
        }
    }

    private RejectReason checkAttempt(SyntheticOrder order, long lots) {
        return hasAttemptsLeft(order) ? risk.checkAttempt(order, lots) : RejectReason.ATTEMPTS_EXHAUSTED;
    }

    RejectReason checkRetry(SyntheticOrder order) {
        return hasAttemptsLeft(order) ? risk.checkRetry(order) : RejectReason.ATTEMPTS_EXHAUSTED;
    }

    private boolean hasAttemptsLeft(SyntheticOrder order) {
        return order.attempt.number < limits.of(Limit.ATTEMPTS_PER_ORDER) - (levels.has(Behaviour.BACKSTOPS) ? 1 : 0);
    }

    void sendAttempt(SyntheticOrder order, long lots) {
        final Shard shard = order.shard();
        final long exitLots = risk.exitPartLots(order, lots);
        final long sentLots = exitLots > 0 ? exitLots : risk.sentLots(order, lots);
        if (exitLots > 0) {
            lists.displacement.cancelCrossing(order);
        }
        unsent.beforeAttempt(order);
        order.attempt.begin(order.attempt.number + 1, order.terms.priceTicks, sentLots);
        order.state = OrderState.PENDING;
        order.reserve(order.leavesLots());
        scopes.count(Rate.ORDERS, shard, order.strategyId, clock.nowNs());
        LiveAttempts.quote(order, 1);
        if (!backstops.defers(order)) {
            order.attempt.placeEntry = outbox.place(order, shard.limit(RiskLimit.PLACE_WITHIN_NS));
        }
        changed(order);
    }

    void end(SyntheticOrder order, OrderState state, RejectReason reason) {
        triggers.remove(order);
        timers.cancel(order.expiryTimerId);
        timers.cancel(order.sliceTimerId);
        order.expiryTimerId = Timers.NONE;
        order.sliceTimerId = Timers.NONE;
        order.held = false;
        order.state = state;
        order.reason = reason;
        order.reserve(0);
        order.shard().countReduceOnly(order.terms.reduceOnly ? -1 : 0);
        scopes.changeOpenOrders(order.shard(), order.strategyId, -1);
        orders.moveToEnded(order);
        changed(order);
        lists.onEnd(order);
    }

    void changed(SyntheticOrder order) {
        backstops.onOrder(order);
        out.orderChanged(order);
        listener.onOrder(order);
    }
}
