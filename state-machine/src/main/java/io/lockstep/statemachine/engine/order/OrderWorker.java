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
import io.lockstep.statemachine.engine.venue.LeverageRequest;
import io.lockstep.statemachine.engine.venue.SharedLeverage;

/**
 * Works an open order by attempts: sends the first one when its time has come, and decides after every change of an
 * attempt what comes next. The order, the shard's exposure and the outbox change together.
 */
public final class OrderWorker {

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
    private final ExitPolicies policies;
    private final UnsentOrders unsent;
    private final Levels levels;
    final BackstopAgenda backstops;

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
        policies = risk.exitRules().policies();
        backstops = new BackstopAgenda(orders, scopes, policies);
        unsent = new UnsentOrders(clock, timers, levels, this);
    }

    ExitPolicy.Attempts rules() {
        return policies.current().attempts();
    }

    public UnsentOrders unsent() {
        return unsent;
    }

    /** A new order whose terms were checked: it is held, waits for its price, or is sent. */
    public void begin(SyntheticOrder order, boolean held) {
        order.held = held;
        unsent.onOpened(order);
        order.shard().countReduceOnly(order.terms.reduceOnly ? 1 : 0);
        scopes.changeOpenOrders(order.shard(), order.strategyId, 1);
        if (order.terms.timeInForce == TimeInForce.GTD) {
            order.expiryTimerId = timers.schedule(order.terms.expiresNs, TimerKind.ORDER_EXPIRY, order.orderId);
        }
        if (held) {
            changed(order);
        } else if (!order.triggered) {
            triggers.add(order);
            changed(order);
        } else if (order.role().isExit()) {
            changed(order);
        } else {
            firstAttempt(order);
        }
    }

    /** A held order's turn has come. */
    public void release(SyntheticOrder order) {
        order.held = false;
        if (order.terms.type.isTriggered()) {
            triggers.add(order);
            changed(order);
        } else {
            checkAndStart(order);
        }
    }

    /** The price has come that an order waited for, and it waits no longer. */
    public void trigger(SyntheticOrder order) {
        final boolean waits = rules().waitsOnTrigger(order);
        order.triggered = true;
        if (waits) {
            changed(order);
        } else {
            checkAndStart(order);
        }
    }

    /** What was checked when it was accepted is checked again, because it waited. */
    public void checkAndStart(SyntheticOrder order) {
        rules().start(order);
    }

    /** The order reserves nothing until it is started again. */
    public void setWaiting(SyntheticOrder order, RejectReason reason) {
        order.reserve(0);
        if (order.state != OrderState.WAITING || order.reason != reason) {
            order.state = OrderState.WAITING;
            order.reason = reason;
            changed(order);
        }
    }

    /** An exit gets its timer even if the capacity is used up, because nothing else would retry it. */
    public void wakeAfter(SyntheticOrder order, long pauseNs) {
        final long dueNs = clock.nowNs() + pauseNs;
        order.sliceTimerId = order.role().isExit()
                ? timers.scheduleBeyondCapacity(dueNs, TimerKind.ORDER_SLICE, order.orderId)
                : timers.schedule(dueNs, TimerKind.ORDER_SLICE, order.orderId);
    }

    public void cancelWake(SyntheticOrder order) {
        timers.cancel(order.sliceTimerId);
        order.sliceTimerId = Timers.NONE;
    }

    public void firstAttempt(SyntheticOrder order) {
        final LeverageRequest leverage = order.shard().leverageRequest();
        if (SharedLeverage.delaysEntry(order.shard(), order.ownerId(), order.hedgeRole())
                && !order.role().reduces()
                && clock.nowNs() < leverage.deadlineNs()) {
            wakeAfter(order, leverage.deadlineNs() - clock.nowNs());
            setWaiting(order, RejectReason.LEVERAGE_PENDING);
        } else if (order.terms.algorithm == Algorithm.TWAP) {
            order.reserve(order.leavesLots());
            slice(order);
        } else {
            sendAttempt(order, risk.withSmallRemainder(order, order.nextPart()));
        }
    }

    /** A slice's time has come, or that of another try. The next one's is set first, so that whatever becomes of this one, the order goes on. */
    void onSliceTimer(SyntheticOrder order) {
        order.sliceTimerId = Timers.NONE;
        if (order.isReady() || order.role().isExit()) {
            checkAndStart(order);
        } else if (order.awaitsRetry()) {
            unsent.retry(order);
        } else if (order.goal != SyntheticOrder.Goal.CANCEL) {
            slice(order);
        }
    }

    private void slice(SyntheticOrder order) {
        final long share = risk.withSmallRemainder(order, order.nextSlice());
        // An order without slices gets here too, if it became an entry while the timer of a resting exit ran.
        order.slicesLeft = Math.max(0, order.slicesLeft - 1);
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
    public void cancel(SyntheticOrder order, RejectReason reason) {
        if (order.isEnded()) {
            return;
        }
        if (order.goal == SyntheticOrder.Goal.CANCEL) {
            requestCancel(order);
            return;
        }
        if (order.purpose().extraLots() > 0) { // it includes a pending amendment, which ends here
            order.purpose()
                    .setExtraLots(Math.max(0, order.purpose().extraLots() + order.quantityLots() - order.wantedLots()));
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
    public void replace(SyntheticOrder order, long priceTicks, long quantityLots) {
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
    public void resize(SyntheticOrder order, long quantityLots) {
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
        if ((order.isReady() && levels.has(Behaviour.DUE_STOPS)) || order.awaitsRetry()) {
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
        } else if (isSliced(order) && attempt.state != OrderState.REJECTED) {
            awaitSlice(order);
        } else {
            rules().onRemainder(order);
        }
    }

    private static boolean isSliced(SyntheticOrder order) {
        return order.terms.algorithm == Algorithm.TWAP && !order.role().isExit();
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

    /**
     * Removes the requests from the outbox that its current state answers.
     *
     * @param isStillUnknown whether the report has left open what became of the rest of the attempt
     */
    void settleAnswered(Attempt attempt, boolean isStillUnknown) {
        if (attempt.placeEntry != null
                && !isStillUnknown
                && attempt.state != OrderState.PENDING
                && attempt.state != OrderState.IN_DOUBT) {
            outbox.settle(attempt.placeEntry);
            attempt.placeEntry = null;
        }
        if (attempt.cancelEntry != null && (attempt.state.isFinal() || attempt.cancelRequest == RequestState.REFUSED)) {
            outbox.settle(attempt.cancelEntry);
            attempt.cancelEntry = null;
        }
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
        } else if (isSliced(order)) {
            awaitSlice(order);
        } else {
            rules().sendRest(order);
        }
    }

    public RejectReason checkAttempt(SyntheticOrder order, long lots) {
        return hasAttemptsLeft(order) ? risk.checkAttempt(order, lots) : RejectReason.ATTEMPTS_EXHAUSTED;
    }

    RejectReason checkRetry(SyntheticOrder order) {
        return hasAttemptsLeft(order) ? risk.checkRetry(order) : RejectReason.ATTEMPTS_EXHAUSTED;
    }

    public boolean hasAttemptsLeft(SyntheticOrder order) {
        return order.attempt.number < limits.of(Limit.ATTEMPTS_PER_ORDER) - (levels.has(Behaviour.BACKSTOPS) ? 1 : 0);
    }

    public void sendAttempt(SyntheticOrder order, long lots) {
        final Shard shard = order.shard();
        final long sentLots = rules().prepare(order, lots);
        unsent.beforeAttempt(order);
        order.attempt.begin(order.attempt.number + 1, order.terms.priceTicks, sentLots);
        order.attempt.setOwnerId(shard.account().ownerTag(order.ownerId()));
        order.state = OrderState.PENDING;
        final boolean isSweep = order.purpose().isSweep();
        order.attempt.fractionUnits = isSweep ? order.fractionUnits : 0;
        order.reserve(order.role().isExit() ? order.openLots() : order.leavesLots());
        scopes.count(Rate.ORDERS, shard, order.strategyId, clock.nowNs());
        LiveAttempts.quote(order, 1);
        if (isSweep || !backstops.defers(order)) {
            order.attempt.placeEntry = outbox.place(order, shard.limit(RiskLimit.PLACE_WITHIN_NS));
        }
        changed(order);
    }

    public void end(SyntheticOrder order, OrderState state, RejectReason reason) {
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
        rules().onEnd(order);
    }

    public void changed(SyntheticOrder order) {
        rules().onChange(order);
        out.orderChanged(order);
        listener.onOrder(order);
    }

    /** Reports a new role, division or quantity to the log's readers. The order's strategy is not called. */
    public void publishPurpose(SyntheticOrder order) {
        out.orderChanged(order);
    }

    /** Takes a resting attempt off the venue's book, and keeps its order open. */
    public void withdraw(SyntheticOrder order) {
        if (!order.attempt.state.isFinal() && !order.terms.isImmediate()) {
            replace(order, order.wantedTicks(), order.wantedLots());
        }
    }
}
