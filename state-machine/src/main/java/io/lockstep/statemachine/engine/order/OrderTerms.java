package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.portfolio.ExitKind;
import org.jspecify.annotations.Nullable;

/** The terms of an order. The default is a good-till-cancelled limit order with one attempt. */
public final class OrderTerms {
    private static final long MAX_RETRY_WINDOW_NS = 3_600_000_000_000L;

    Side side = Side.BUY;
    OrderType type = OrderType.LIMIT;
    TimeInForce timeInForce = TimeInForce.GTC;
    TriggerBy triggerBy = TriggerBy.LAST;
    Algorithm algorithm = Algorithm.NONE;
    boolean postOnly;
    boolean reduceOnly;
    long priceTicks;
    long quantityLots;
    long triggerTicks;
    long trailingPpm;
    long displayLots;
    long durationNs;
    long expiresNs;
    int slices;
    int retries;
    long retryWindowNs;
    private @Nullable ExitKind continuedExit;
    private final Purpose purpose = new Purpose();

    /** Resets all other terms to their defaults. */
    public OrderTerms begin(Side newSide, long newQuantityLots) {
        side = newSide;
        type = OrderType.LIMIT;
        timeInForce = TimeInForce.GTC;
        triggerBy = TriggerBy.LAST;
        algorithm = Algorithm.NONE;
        postOnly = false;
        reduceOnly = false;
        priceTicks = 0;
        quantityLots = newQuantityLots;
        triggerTicks = 0;
        trailingPpm = 0;
        displayLots = 0;
        durationNs = 0;
        expiresNs = 0;
        slices = 0;
        retries = 0;
        retryWindowNs = 0;
        continuedExit = null;
        purpose.set(OrderRole.UNSPECIFIED, Purpose.SENDER, 0);
        purpose.setHedgeRole(HedgeRole.NONE);
        return this;
    }

    public void copyFrom(OrderTerms other) {
        side = other.side;
        type = other.type;
        timeInForce = other.timeInForce;
        triggerBy = other.triggerBy;
        algorithm = other.algorithm;
        postOnly = other.postOnly;
        reduceOnly = other.reduceOnly;
        priceTicks = other.priceTicks;
        quantityLots = other.quantityLots;
        triggerTicks = other.triggerTicks;
        trailingPpm = other.trailingPpm;
        displayLots = other.displayLots;
        durationNs = other.durationNs;
        expiresNs = other.expiresNs;
        slices = other.slices;
        retries = other.retries;
        retryWindowNs = other.retryWindowNs;
        continuedExit = other.continuedExit;
        purpose.copyFrom(other.purpose);
    }

    /** Moves prices to whole steps, away from the market; a trigger of a stop so that it comes rather sooner. */
    public void moveToSteps(long stepTicks) {
        priceTicks = step(priceTicks, stepTicks);
        triggerTicks = step(triggerTicks, stepTicks);
    }

    private long step(long ticks, long stepTicks) {
        final long steps = side == Side.BUY ? Math.floorDiv(ticks, stepTicks) : Math.ceilDiv(ticks, stepTicks);
        return steps * stepTicks;
    }

    public OrderTerms type(OrderType newType, long newPriceTicks) {
        type = newType;
        priceTicks = newPriceTicks;
        return this;
    }

    /** Sets the trigger of a stop, take-profit or trailing stop. */
    public OrderTerms trigger(TriggerBy newTriggerBy, long newTriggerTicks, long newTrailingPpm) {
        triggerBy = newTriggerBy;
        triggerTicks = newTriggerTicks;
        trailingPpm = newTrailingPpm;
        return this;
    }

    /** @param newExpiresNs of GTD */
    public OrderTerms timeInForce(TimeInForce newTimeInForce, long newExpiresNs) {
        timeInForce = newTimeInForce;
        expiresNs = newExpiresNs;
        return this;
    }

    public OrderTerms flags(boolean newPostOnly, boolean newReduceOnly) {
        postOnly = newPostOnly;
        reduceOnly = newReduceOnly;
        return this;
    }

    public OrderTerms algorithm(Algorithm newAlgorithm, long newDisplayLots, long newDurationNs, int newSlices) {
        algorithm = newAlgorithm;
        displayLots = newDisplayLots;
        durationNs = newDurationNs;
        slices = newSlices;
        return this;
    }

    /** Sets the number of further attempts for an unfilled quantity. */
    public OrderTerms retries(int newRetries) {
        retries = newRetries;
        return this;
    }

    /** How long an attempt that never reached the venue is retried; at most an hour, and 0 is never. */
    public OrderTerms retryWindowNs(long durationNs) {
        retryWindowNs = Math.clamp(durationNs, 0, MAX_RETRY_WINDOW_NS);
        return this;
    }

    public long retryWindowNs() {
        return retryWindowNs;
    }

    /** Marks a market order that closes what a triggered exit has left, so that its fills report that exit's kind. */
    public void setContinuedExit(@Nullable ExitKind kind) {
        continuedExit = kind;
    }

    public @Nullable ExitKind continuedExit() {
        return continuedExit;
    }

    public Side side() {
        return side;
    }

    public OrderType type() {
        return type;
    }

    public TimeInForce timeInForce() {
        return timeInForce;
    }

    public TriggerBy triggerBy() {
        return triggerBy;
    }

    public Algorithm algorithm() {
        return algorithm;
    }

    public boolean isPostOnly() {
        return postOnly;
    }

    public boolean isReduceOnly() {
        return reduceOnly;
    }

    /** Whether it never rests on the venue's book. */
    public boolean isImmediate() {
        return type.isAtMarket() || timeInForce == TimeInForce.IOC || timeInForce == TimeInForce.FOK;
    }

    /** 0 for a market order. */
    public long priceTicks() {
        return priceTicks;
    }

    public long quantityLots() {
        return quantityLots;
    }

    /** 0 without a trigger. For a trailing stop it follows the price. */
    public long triggerTicks() {
        return triggerTicks;
    }

    /** The distance of a trailing stop from the best price. */
    public long trailingPpm() {
        return trailingPpm;
    }

    /** The visible quantity of an iceberg. */
    public long displayLots() {
        return displayLots;
    }

    /** The duration of a TWAP. */
    public long durationNs() {
        return durationNs;
    }

    /** The expiry of a GTD order. */
    public long expiresNs() {
        return expiresNs;
    }

    /** The number of slices of a TWAP. */
    public int slices() {
        return slices;
    }

    public int retries() {
        return retries;
    }

    /** The engine sets it when it accepts the order. */
    public Purpose purpose() {
        return purpose;
    }
}
