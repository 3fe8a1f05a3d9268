package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.risk.Exposure;
import io.lockstep.statemachine.engine.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * An order of a strategy or an operator, executed through attempts EA-1, EA-2, … at the venue. The engine reuses the object, so keep
 * the order id and not the object beyond a callback.
 */
public final class SyntheticOrder {
    /** The strategy id of an operator's order. */
    public static final int NO_STRATEGY = 65_535;

    /** The id that stands for no order. */
    public static final long NONE = 0;

    /** The pending intention for an order. */
    public enum Goal {
        /** To be filled as it is. */
        FILL,
        /** To go on with another price or quantity as soon as the present attempt has ended. */
        REPLACE,
        /** To end. */
        CANCEL
    }

    long orderId;

    @Nullable
    Shard shard;

    int strategyId;

    /** What is wanted; amendments change it. */
    final OrderTerms terms = new OrderTerms();

    OrderState state = OrderState.PENDING;
    RejectReason reason = RejectReason.NONE;
    Goal goal = Goal.FILL;
    long filledLots;
    long fractionUnits;
    int retriesLeft;
    long retryUntilNs;
    long newPriceTicks;
    long newQuantityLots;
    long reservedLots;
    /** The value of the reserved lots of a spot purchase with a limit price. */
    private long reservedUnits;

    final Attempt attempt = new Attempt();

    /** How it hangs together with others. */
    ListKind listKind = ListKind.SINGLE;

    long partnerId;
    long parentId;
    long childId;
    boolean held;

    boolean triggered;
    boolean expired;
    boolean closesShareOnly;
    long extremeTicks;
    int slicesLeft;
    long expiryTimerId;
    long sliceTimerId;

    @Nullable
    SyntheticOrder previous;

    @Nullable
    SyntheticOrder next;

    @Nullable
    SyntheticOrder previousInShard;

    @Nullable
    SyntheticOrder nextInShard;

    /** Of {@link OrderIndex}. */
    @Nullable
    SyntheticOrder samePlace;

    public void begin(Shard newShard, int newStrategyId, OrderTerms newTerms) {
        shard = newShard;
        strategyId = newStrategyId;
        terms.copyFrom(newTerms);
        state = OrderState.WAITING;
        reason = RejectReason.NONE;
        goal = Goal.FILL;
        filledLots = 0;
        fractionUnits = 0;
        retriesLeft = newTerms.retries;
        retryUntilNs = 0;
        newPriceTicks = 0;
        newQuantityLots = 0;
        reservedLots = 0;
        attempt.clear();
        link(ListKind.SINGLE, NONE, NONE, NONE);
        held = false;
        triggered = !newTerms.type.isTriggered();
        expired = false;
        closesShareOnly = false;
        extremeTicks = 0;
        slicesLeft = newTerms.slices;
        expiryTimerId = Timers.NONE;
        sliceTimerId = Timers.NONE;
        newShard.orders().add(this);
    }

    /** Sets its reservation in the shard's exposure, at its current price. */
    public void reserve(long lots) {
        final Exposure exposure = shard().exposure();
        exposure.change(terms.side, lots - reservedLots);
        if (lots != reservedLots) {
            shard().owners().get(strategyId).changeWorkingLots(terms.side, lots - reservedLots);
        }
        if (terms.side == Side.BUY && terms.type.isAtMarket()) {
            exposure.changeMarketPurchases(lots - reservedLots);
        } else if (terms.side == Side.BUY && shard().instrument().kind().isSpot()) {
            final long units = lots == 0 ? 0 : shard().instrument().notionalUnits(terms.priceTicks, lots);
            exposure.replaceBid(reservedUnits, units);
            reservedUnits = units;
        }
        reservedLots = lots;
    }

    public void link(ListKind kind, long newPartnerId, long newParentId, long newChildId) {
        listKind = kind;
        partnerId = newPartnerId;
        parentId = newParentId;
        childId = newChildId;
    }

    public long orderId() {
        return orderId;
    }

    public Shard shard() {
        if (shard == null) {
            throw new IllegalStateException("a released order is still in use");
        }
        return shard;
    }

    /** {@link #NO_STRATEGY} for an operator's. */
    public int strategyId() {
        return strategyId;
    }

    /** The terms, including amendments. */
    public OrderTerms terms() {
        return terms;
    }

    public Side side() {
        return terms.side;
    }

    public long priceTicks() {
        return terms.priceTicks;
    }

    public long quantityLots() {
        return terms.quantityLots;
    }

    public long filledLots() {
        return filledLots;
    }

    /** The unfilled quantity; negative after an overfill. */
    public long leavesLots() {
        return terms.quantityLots - filledLots;
    }

    public OrderState state() {
        return state;
    }

    /** The price that is wanted of it in the end: a change may be on its way. */
    public long wantedTicks() {
        return goal == Goal.REPLACE ? newPriceTicks : terms.priceTicks;
    }

    /** The quantity that is wanted of it in the end, what was filled included. */
    public long wantedLots() {
        return goal == Goal.REPLACE ? newQuantityLots : terms.quantityLots;
    }

    /** What may still be filled: as it is, as it is about to be, or of what is at the venue. */
    public long openLots() {
        return role().isExit()
                ? (purpose().isSweep() ? 0 : attempt.liveLots())
                : Math.max(Math.max(terms.quantityLots, wantedLots()) - filledLots, attempt.liveLots());
    }

    /** The part of a position that it may still close. A deferred attempt is withdrawn unsent if it is out of date. */
    public long claimedLots() {
        if (isEnded() || (attempt.isDeferred() && goal == Goal.CANCEL)) {
            return 0;
        }
        return attempt.isDeferred() ? wantedLots() - filledLots : leavesLots();
    }

    /** What its next attempt asks for. */
    public long nextPart() {
        return terms.algorithm == Algorithm.ICEBERG ? Math.min(terms.displayLots, leavesLots()) : leavesLots();
    }

    /** Of a TWAP: an equal share of what is left, in whole steps, rounded up so that the last one is never the largest. */
    public long nextSlice() {
        final long step = shard().instrument().quantityStepLots();
        final long leaves = leavesLots();
        return slicesLeft <= 1 ? leaves : Math.min(leaves, Math.ceilDiv(leaves, slicesLeft * step) * step);
    }

    /** Whether its attempt is immediate, and can only reduce a derivative position. */
    public boolean onlyCloses() {
        final Shard on = shard();
        final long closableLots = -terms.side.sign() * on.position().lots();
        final long othersLots = on.exposure().workingLots(terms.side) - reservedLots;
        return terms.isImmediate()
                && !on.instrument().kind().isSpot()
                && closableLots > 0
                && attempt.quantityLots <= closableLots - othersLots;
    }

    /** Whether it is a stop that the engine has placed at the venue. No other order is sent before it triggers. */
    public boolean isBackstop() {
        return attempt.number == Attempt.BACKSTOP && !triggered;
    }

    /** Whether it has ended. */
    public boolean isEnded() {
        return state.isFinal();
    }

    /** Why the engine ended it unfilled, or why it is waiting; otherwise NONE. */
    public RejectReason reason() {
        return reason;
    }

    /** The remaining retries for an unfilled quantity. */
    public int retriesLeft() {
        return retriesLeft;
    }

    /** Until when it is retried if it does not reach the venue; 0 is never. */
    public long retryUntilNs() {
        return retryUntilNs;
    }

    public void restoreRetryUntil(long timeNs) {
        retryUntilNs = timeNs;
    }

    public Goal goal() {
        return goal;
    }

    public long newPriceTicks() {
        return newPriceTicks;
    }

    public long newQuantityLots() {
        return newQuantityLots;
    }

    /** The quantity that is reserved for it in the shard's exposure. */
    public long reservedLots() {
        return reservedLots;
    }

    /** The latest attempt. */
    public Attempt attempt() {
        return attempt;
    }

    public ListKind listKind() {
        return listKind;
    }

    /** The other order of its OCO or the other exit of its bracket; {@link #NONE} if there is none. */
    public long partnerId() {
        return partnerId;
    }

    /** The entry order whose fills release it. */
    public long parentId() {
        return parentId;
    }

    /** The first order that its fills release. */
    public long childId() {
        return childId;
    }

    /** Whether it is the first order of a bracket or OTO. */
    public boolean isEntry() {
        return (listKind == ListKind.BRACKET || listKind == ListKind.OTO) && parentId == NONE;
    }

    /** Whether it waits for another order. */
    public boolean isHeld() {
        return held;
    }

    /** Whether its trigger price was reached; true for an order without a trigger. */
    public boolean isTriggered() {
        return triggered;
    }

    /** Whether it is being cancelled because it has expired. */
    public boolean hasExpired() {
        return expired;
    }

    /** Whether it is an operator's order that must not reduce a portfolio's position, at behaviour level 8. */
    public boolean closesShareOnly() {
        return closesShareOnly;
    }

    public void restoreClosesShareOnly(boolean value) {
        closesShareOnly = value;
    }

    /** The best price since a trailing stop began; 0 is none yet. */
    public long extremeTicks() {
        return extremeTicks;
    }

    /** Whether this is a trailing stop that gets its first trigger only once the price passes its extreme. */
    public boolean awaitsActivation() {
        return extremeTicks != 0 && terms.triggerTicks == 0;
    }

    public int slicesLeft() {
        return slicesLeft;
    }

    public long expiryTimerId() {
        return expiryTimerId;
    }

    public long sliceTimerId() {
        return sliceTimerId;
    }

    /** Whether its price has come and nothing of it was sent, because its partner must leave the book first. */
    public boolean isReady() {
        return state == OrderState.WAITING && !held && triggered && reservedLots == 0;
    }

    /** Whether it pauses before another try, after an attempt that never reached the venue. */
    public boolean awaitsRetry() {
        return state == OrderState.WAITING && reservedLots > 0 && terms.algorithm != Algorithm.TWAP;
    }

    /** Whether it waits for its trigger price. */
    public boolean isArmed() {
        return state == OrderState.WAITING && !held && !triggered;
    }

    public Purpose purpose() {
        return terms.purpose();
    }

    public OrderRole role() {
        return purpose().role;
    }

    /** The id of the owner whose position it trades. */
    public int ownerId() {
        return purpose().ownerId(strategyId);
    }

    /** The shard's next open order. It may also be called for an order that has just ended. */
    public @Nullable SyntheticOrder nextInShard() {
        SyntheticOrder order = nextInShard;
        while (order != null && order.isEnded()) {
            order = order.nextInShard;
        }
        return order;
    }

    /** Whether it is a stop with a part for its owner's position. Without a role, any stop order counts. */
    public boolean isStop() {
        return role() == OrderRole.STOP
                ? wantedLots() - filledLots > purpose().extraLots()
                : role() == OrderRole.UNSPECIFIED && terms.type.isStop();
    }

    /** NONE unless the engine has sent it for a hedged position. */
    public HedgeRole hedgeRole() {
        return purpose().hedgeRole();
    }
}
