package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.IdleShards;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.Outbox;
import io.lockstep.statemachine.engine.risk.Rate;
import io.lockstep.statemachine.engine.risk.RecentOrders;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.risk.RiskTrace;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.Timers;

/** What is wanted of orders: opens them, one or a list, amends and cancels them. An {@link OrderWorker} does the rest. */
public final class OrderDesk {
    /** A pair, and what releases it. */
    public static final int MOST_LEGS = 3;

    private static final int TIMERS_PER_ORDER = 2;

    private final SyntheticOrders orders;
    private final Timers timers;
    private final Triggers triggers;
    private final RiskEngine risk;
    private final RiskScopes scopes;
    private final EngineClock clock;
    private final OrderChecks checks;
    private final OrderWorker worker;

    private final Levels levels;
    private final SyntheticOrder[] opened = new SyntheticOrder[MOST_LEGS];
    private final Proposal[] previewed = new Proposal[1];
    private HedgeGuard hedgeGuard = (_, _) -> RejectReason.NONE;

    /** Checks an order on a leg of its sender's hedged position. */
    @FunctionalInterface
    public interface HedgeGuard {
        RejectReason check(HedgedPosition position, Proposal proposal);
    }

    public OrderDesk(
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
        this.orders = orders;
        this.timers = timers;
        this.triggers = triggers;
        this.risk = risk;
        this.scopes = scopes;
        this.clock = clock;
        this.levels = levels;
        checks = new OrderChecks(clock, risk, levels);
        worker = new OrderWorker(clock, limits, timers, orders, triggers, risk, scopes, outbox, out, listener, levels);
    }

    /** The exit rules of the current behaviour level. */
    public ExitPolicy policy() {
        return risk.exitRules().policies().current();
    }

    public BackstopAgenda backstopAgenda() {
        return worker.backstops;
    }

    public OrderWorker worker() {
        return worker;
    }

    /**
     * Opens a list of orders, or a single one, or rejects all of it.
     *
     * @param legs the first ones are its orders, in the order its kind says
     * @param count how many they are: a bracket may lack one of its exits
     */
    public RejectReason open(ListKind kind, Proposal[] legs, int count) {
        return open(kind, legs, count, false);
    }

    /** @param isFirstHeld whether the first order waits for {@link #release} */
    RejectReason open(ListKind kind, Proposal[] legs, int count, boolean isFirstHeld) {
        final RejectReason reason = check(kind, legs, count, isFirstHeld);
        if (reason != RejectReason.NONE) {
            return reason;
        }

        // From here on the orders must succeed.
        for (int leg = 0; leg < count; leg++) {
            opened[leg] = orders.add(legs[leg].orderId());
            opened[leg].begin(legs[leg].shard(), legs[leg].strategyId(), legs[leg].terms());
            remember(opened[leg]);
        }
        link(kind, count);
        policy().admission().onAccepted(opened, legs, count);
        for (int leg = 0; leg < count; leg++) {

            worker.begin(opened[leg], isFirstHeld || isHeld(kind, leg));
        }
        return RejectReason.NONE;
    }

    private RejectReason check(ListKind kind, Proposal[] legs, int count, boolean isFirstHeld) {
        if (!orders.hasRoom(count) || !timers.hasRoom(count * TIMERS_PER_ORDER)) {
            return RejectReason.CAPACITY;
        }
        final ExitPolicy.Admission admission = policy().admission();
        RejectReason reason =
                IdleShards.isDormant(legs[0].shard()) ? RejectReason.RETIRED : checks.checkList(kind, legs, count);
        reason = reason == RejectReason.NONE ? admission.admit(kind, legs, count, isFirstHeld) : reason;
        for (int leg = 0; reason == RejectReason.NONE && leg < count; leg++) {
            reason = checks.check(legs[leg], isFirstHeld || isHeld(kind, leg));
            final HedgedPosition hedge = legs[leg].shard().owners().hedge(legs[leg].strategyId());
            reason = reason == RejectReason.NONE && hedge != null ? hedgeGuard.check(hedge, legs[leg]) : reason;
        }
        return reason == RejectReason.NONE ? admission.checkRoom(kind, legs) : reason;
    }

    /** Checks a market order without opening or tracing it. A reduce-only one is checked as the close that displaces resting orders. */
    public RejectReason preview(Proposal proposal) {
        final RiskTrace trace = risk.attach(null);
        final RejectReason reason;
        if (proposal.terms().isReduceOnly()) {
            proposal.terms().purpose().set(OrderRole.CLOSE, proposal.strategyId(), 0);
            reason = checks.check(proposal, false);
        } else {
            previewed[0] = proposal;
            reason = check(ListKind.SINGLE, previewed, 1, false);
        }
        risk.attach(trace);
        return reason;
    }

    public void attach(HedgeGuard guard) {
        hedgeGuard = guard;
    }

    private void remember(SyntheticOrder order) {
        final long print = RecentOrders.fingerprint(order.strategyId, order.terms, order.terms.quantityLots);
        order.shard().recentOrders().add(print, clock.nowNs());
    }

    public static boolean isHeld(ListKind kind, int leg) {
        return leg > 0 && (kind == ListKind.OTO || kind == ListKind.BRACKET);
    }

    private void link(ListKind kind, int count) {
        final long none = SyntheticOrder.NONE;
        final long first = opened[0].orderId;
        switch (kind) {
            case SINGLE -> opened[0].link(kind, none, none, none);
            case OCO -> {
                opened[0].link(kind, opened[1].orderId, none, none);
                opened[1].link(kind, first, none, none);
            }
            case OTO -> {
                opened[0].link(kind, none, none, opened[1].orderId);
                opened[1].link(kind, none, first, none);
            }
            case BRACKET -> {
                opened[0].link(kind, none, none, opened[1].orderId);
                opened[1].link(kind, count == MOST_LEGS ? opened[2].orderId : none, first, none);
                if (count == MOST_LEGS) {
                    opened[2].link(kind, opened[1].orderId, first, none);
                }
            }
        }
    }

    /**
     * Gives an open order another price and quantity: by a new attempt, once the present one is off the book.
     *
     * @param quantityLots what was filled included
     */
    public RejectReason replace(SyntheticOrder order, long priceTicks, long quantityLots) {
        final long newLeaves = quantityLots - order.filledLots;
        if (newLeaves <= 0 || (order.terms.type.isAtMarket() && priceTicks != 0)) {
            return RejectReason.INVALID_VALUE;
        }
        if (order.goal == SyntheticOrder.Goal.CANCEL || order.state == OrderState.IN_DOUBT) {
            return RejectReason.WRONG_STATE;
        }
        final RejectReason reason = order.reservedLots == 0
                ? checks.checkShape(order.shard(), order.strategyId, order.terms, priceTicks, newLeaves)
                : risk.checkReplace(order, priceTicks, newLeaves);
        if (reason == RejectReason.NONE) {
            policy().admission().onResize(order, quantityLots);

            worker.replace(order, priceTicks, quantityLots);
            if (order.role().reduces()) {
                worker.rules().onChange(order);
            }
        }
        return reason;
    }

    /** An operator's amendment; 0 leaves a number as it is. */
    public RejectReason amend(SyntheticOrder order, long priceTicks, long quantityLots, long triggerTicks) {
        if (priceTicks < 0 || quantityLots < 0 || triggerTicks < 0) {
            return RejectReason.INVALID_VALUE;
        }
        if (quantityLots > order.quantityLots()
                && order.shard().owners().isReducing(order)
                && levels.has(Behaviour.PROTECTED_POSITIONS)) {
            return RejectReason.REDUCE_ONLY; // a larger order would reverse its position
        }
        if (triggerTicks > 0) {
            final RejectReason reason = checks.checkTrigger(order, triggerTicks);
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        final RejectReason reason = priceTicks == 0 && quantityLots == 0
                ? RejectReason.NONE
                : replace(
                        order,
                        priceTicks == 0 ? order.wantedTicks() : priceTicks,
                        quantityLots == 0 ? order.wantedLots() : quantityLots);
        if (reason == RejectReason.NONE && triggerTicks > 0) {
            triggers.remove(order);
            order.terms.triggerTicks = triggerTicks;
            if (!order.held) {
                triggers.add(order);
            }
            worker.changed(order);
        }
        return reason;
    }

    /** A strategy or an operator wants an order to end. */
    public RejectReason requestCancel(SyntheticOrder order) {
        final RejectReason reason = risk.checkCancel(order);
        if (reason == RejectReason.NONE) {
            scopes.count(Rate.CANCELS, order.shard(), order.strategyId, clock.nowNs());
            cancel(order);
        }
        return reason;
    }

    /** Ends an order as soon as its present attempt is off the book. */
    public void cancel(SyntheticOrder order) {
        worker.cancel(order, RejectReason.NONE);
    }

    /** Sends a held order with a quantity, if it passes the risk checks. Without a quantity it ends for lack of balance. */
    public void release(SyntheticOrder order, long quantityLots) {
        if (quantityLots == 0) {
            worker.cancel(order, RejectReason.BALANCE);
        } else {
            order.terms.quantityLots = quantityLots;
            worker.release(order);
        }
    }

    /** Sends a triggered order that has waited for others to end, if it passes the risk checks. */
    public void start(SyntheticOrder order) {
        worker.checkAndStart(order);
    }

    /** Triggers a waiting order whose price has already passed. */
    public void trigger(SyntheticOrder order) {
        triggers.remove(order);
        worker.trigger(order);
    }

    /** Makes an order that has not triggered wait for another kind of price. */
    public void setTriggerBy(SyntheticOrder order, TriggerBy by) {
        triggers.remove(order);
        order.terms.triggerBy = by;
        if (order.isArmed()) {
            triggers.add(order);
        }
    }

    /** Gives a waiting trailing stop a distance, and the best price so far; 0 if there is none yet. */
    public void trail(SyntheticOrder order, long trailingPpm, long bestTicks) {
        triggers.remove(order);
        order.terms.trailingPpm = trailingPpm;
        order.extremeTicks = bestTicks;
        order.terms.triggerTicks = bestTicks == 0 ? 0 : TriggerList.trailed(order, bestTicks);
        triggers.add(order);
    }

    /** Leaves a waiting trailing stop without a trigger until the price reaches a level. */
    public void trailFrom(SyntheticOrder order, long trailingPpm, long activationTicks) {
        trail(order, trailingPpm, 0);
        order.extremeTicks = activationTicks + order.side().sign();
    }

    /** Cancels every open order within a scope; those first that the end of another would bring to life. */
    public void cancelAll(RiskScope scope) {
        cancelAll(scope, _ -> false);
    }

    /** Selects the orders that stay open. */
    @FunctionalInterface
    public interface Kept {
        boolean includes(SyntheticOrder order);
    }

    public void cancelAll(RiskScope scope, Kept kept) {
        cancelAll(scope, kept, true);
        cancelAll(scope, kept, false);
    }

    /** An operator's cancellation of everything. Monitoring reports the stops that it removes. */
    public void cancelWithStops(RiskScope scope) {
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (isWithin(order, scope) && levels.has(Behaviour.VISIBLE_PROTECTION)) {
                order.shard().lostStops().remember(order);
            }
        }
        cancelAll(scope);
    }

    /** Cancels the orders of a halted scope, except for its exits. */
    public void halt(RiskScope scope) {
        policy().commands().onHalt(scope);
    }

    /** A strategy acts no more: what it has open is cancelled, but for the stops and targets of a position that it leaves. */
    public void cancelAllOf(int strategyId) {
        policy().commands().onStrategyStopped(scopes.get(Scope.STRATEGY, strategyId));
    }

    /** One that ends at once may take others of its list with it. */
    private void cancelAll(RiskScope scope, Kept kept, boolean heldOnly) {
        SyntheticOrder order = orders.firstOpen();
        while (order != null) {
            final SyntheticOrder next = orders.after(order);
            if (isWithin(order, scope) && (order.held || !heldOnly) && !kept.includes(order)) {
                cancel(order);
            }
            order = next != null && next.isEnded() ? orders.firstOpen() : next;
        }
    }

    /** Number of an account's attempts within a scope that are, or may be, open at the venue. */
    public int openAttempts(Account account, RiskScope scope) {
        int count = 0;
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (order.shard().account() == account && isWithin(order, scope) && !order.attempt.state.isFinal()) {
                count++;
            }
        }
        return count;
    }

    public static boolean isWithin(SyntheticOrder order, RiskScope scope) {
        return switch (scope.kind()) {
            case TOTAL -> true;
            case ACCOUNT -> order.shard().account().accountId() == scope.id();
            case STRATEGY -> order.strategyId == scope.id();
            case SHARD -> order.shard().shardId() == scope.id();
        };
    }

    /** A price has changed: what it triggers is sent. */
    public void onPrice(Book book, TriggerBy by) {
        triggers.follow(book, by);
        for (SyntheticOrder order = triggers.take(book, by); order != null; order = triggers.take(book, by)) {
            worker.trigger(order);
        }
    }

    /** A timer of an order. */
    public void onExpiryTimer(long orderId) {
        final SyntheticOrder order = orders.findOpen(orderId);
        if (order != null) {
            order.expired = true;
            order.expiryTimerId = Timers.NONE;
            cancel(order);
        }
    }

    /** A timer of an order. */
    public void onSliceTimer(long orderId) {
        final SyntheticOrder order = orders.findOpen(orderId);
        if (order != null) {
            worker.onSliceTimer(order);
        }
    }
}
