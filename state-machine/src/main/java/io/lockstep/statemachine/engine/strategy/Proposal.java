package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.order.TriggerBy;
import org.jspecify.annotations.Nullable;

/**
 * A request for an order, which the engine carries out only if it passes the risk checks. The default is a
 * good-till-cancelled limit order with one attempt. The engine reuses the object, so do not keep it beyond the callback.
 */
public final class Proposal {
    /** The type of request. */
    public enum Kind {
        SUBMIT,
        REPLACE,
        CANCEL,
        /** The strategy has closed its positions and asks to be stopped. */
        EXIT
    }

    /** How often a stop that the venue rejects is sent again, a second later each time. */
    public static final int STOP_RETRIES = 60;

    /** The default of {@link #retryUnsentFor}. It covers a gateway failover and the proof that the venue never received the order. */
    public static final long RETRY_UNSENT_NS = 30_000_000_000L;

    private final SyntheticOrders orders;
    private Kind kind = Kind.SUBMIT;
    private int strategyId;
    private @Nullable Shard shard;
    private long orderId;
    private final OrderTerms terms = new OrderTerms();
    private ListKind listKind = ListKind.SINGLE;
    private RejectReason rejection = RejectReason.NONE;

    /** The attached exits, created on first use and then reused. */
    private @Nullable Proposal stop;

    private @Nullable Proposal take;
    private boolean hasStop;
    private boolean hasTake;

    Proposal(SyntheticOrders orders) {
        this.orders = orders;
    }

    Proposal begin(Kind newKind, int newStrategyId, long newOrderId) {
        kind = newKind;
        strategyId = newStrategyId;
        orderId = newOrderId;
        rejection = RejectReason.NONE;
        shard = null;
        listKind = ListKind.SINGLE;
        hasStop = false;
        hasTake = false;
        terms.begin(Side.BUY, 0);
        return this;
    }

    Proposal on(Shard newShard, Side newSide, long newQuantityLots) {
        shard = newShard;
        terms.begin(newSide, newQuantityLots);
        return this;
    }

    /** Makes this the first order of a list, such as an OCO; the proposals that directly follow it are the others. */
    public Proposal leads(ListKind newListKind) {
        listKind = newListKind;
        return this;
    }

    /** A limit order. */
    public Proposal limit(long priceTicks) {
        terms.type(OrderType.LIMIT, priceTicks);
        return this;
    }

    /** A market order. */
    public Proposal market() {
        terms.type(OrderType.MARKET, 0);
        return this;
    }

    /** A stop-market order, triggered by the last trade price. */
    public Proposal stop(long triggerTicks) {
        terms.type(OrderType.STOP_MARKET, 0).trigger(TriggerBy.LAST, triggerTicks, 0);
        return this;
    }

    /** A take-profit market order, triggered by the last trade price. */
    public Proposal takeProfit(long triggerTicks) {
        terms.type(OrderType.TAKE_PROFIT_MARKET, 0).trigger(TriggerBy.LAST, triggerTicks, 0);
        return this;
    }

    /**
     * Attaches a stop-loss, which closes the filled quantity at market when the bid (for a long) or the ask (for a
     * short) reaches this price. With {@link #takeAt} it forms a bracket, in which one exit cancels the other.
     */
    public Proposal stopAt(long triggerTicks) {
        stop = exit(stop);
        stop.terms
                .type(OrderType.STOP_MARKET, 0)
                .trigger(TriggerBy.QUOTE, triggerTicks, 0)
                .retries(STOP_RETRIES);
        hasStop = true;
        return this;
    }

    /** Attaches a profit target: a limit order at this price for the filled quantity. */
    public Proposal takeAt(long priceTicks) {
        take = exit(take).limit(priceTicks);
        hasTake = true;
        return this;
    }

    private Proposal exit(@Nullable Proposal used) {
        final Proposal exit = used == null ? new Proposal(orders) : used;
        return exit.begin(Kind.SUBMIT, strategyId, orders.newOrderId())
                .on(shard(), terms.side().opposite(), terms.quantityLots())
                .reduceOnly(true);
    }

    public Proposal timeInForce(TimeInForce timeInForce) {
        terms.timeInForce(timeInForce, 0);
        return this;
    }

    /** The venue rejects the order if it would cross the spread. */
    public Proposal postOnly(boolean postOnly) {
        terms.flags(postOnly, terms.isReduceOnly());
        return this;
    }

    /** The order may reduce the position, but never increase or reverse it. */
    public Proposal reduceOnly(boolean reduceOnly) {
        terms.flags(terms.isPostOnly(), reduceOnly);
        return this;
    }

    /** The number of further attempts for a quantity that an attempt leaves unfilled. */
    public Proposal retries(int retries) {
        terms.retries(retries);
        return this;
    }

    /**
     * How long the order stays valid if it does not reach the venue, in a failover for example. Until then the engine retries it,
     * provided that it passes the risk checks again. The default is 30 s and the maximum an hour; with 0 it ends NOT_SENT at once.
     */
    public Proposal retryUnsentFor(long durationNs) {
        terms.retryWindowNs(durationNs);
        return this;
    }

    /** Why it was rejected, during {@link Strategy#onRejected}. */
    public RejectReason rejection() {
        return rejection;
    }

    void reject(RejectReason reason) {
        rejection = reason;
    }

    public Kind kind() {
        return kind;
    }

    /** {@link SyntheticOrder#NO_STRATEGY} for an operator's proposal. */
    public int strategyId() {
        return strategyId;
    }

    public Shard shard() {
        if (shard == null) {
            throw new IllegalStateException("internal error: a proposal has no shard");
        }
        return shard;
    }

    /** The id of the order to replace or cancel, or the id that a new order will have if it is accepted. */
    public long orderId() {
        return orderId;
    }

    /** The id that the {@link #stopAt} order will have; {@link SyntheticOrder#NONE} if there is none. */
    public long stopId() {
        return hasStop && stop != null ? stop.orderId : SyntheticOrder.NONE;
    }

    /** The id that the {@link #takeAt} order will have; {@link SyntheticOrder#NONE} if there is none. */
    public long takeId() {
        return hasTake && take != null ? take.orderId : SyntheticOrder.NONE;
    }

    /**
     * Stores the attached exits after the entry, in the order of {@link ListKind#BRACKET}.
     *
     * @return the number of orders, including the entry
     */
    public int putExits(Proposal[] legs) {
        int count = 1;
        if (hasTake && take != null) {
            legs[count++] = take;
        }
        if (hasStop && stop != null) {
            legs[count++] = stop;
        }
        return count;
    }

    /** All terms of the order, including those without a method here, such as trailing stops. */
    public OrderTerms terms() {
        return terms;
    }

    public ListKind listKind() {
        return listKind;
    }

    public Side side() {
        return terms.side();
    }

    public long priceTicks() {
        return terms.priceTicks();
    }

    public long quantityLots() {
        return terms.quantityLots();
    }
}
