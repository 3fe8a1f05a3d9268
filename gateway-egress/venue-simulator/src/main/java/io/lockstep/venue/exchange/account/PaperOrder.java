package io.lockstep.venue.exchange.account;

import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.ClientOrderIds;
import io.lockstep.venue.exchange.order.OrderStatus;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.PaperTrade;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An order that the venue accepted, and what became of it. */
public final class PaperOrder {
    private final long orderId;
    private final String account;
    private final Holding holding;
    private final Map<String, String> more;
    private String clientOrderId;
    private OrderTerms terms;
    private final long acceptedNs;

    private final @Nullable OrderList list;
    private final boolean isConditional;
    private boolean isPending;
    private boolean isWorking;
    private long workingNs;
    private OrderStatus status = OrderStatus.NEW;
    private long filledLots;
    private long quoteUnits;
    private long updatedNs;
    private int amendments;
    private String expiryReason = "";

    public PaperOrder(
            Fact.Received request, Holding holding, OrderTerms terms, long acceptedNs, @Nullable OrderList list) {
        this.orderId = request.orderId();
        this.account = request.account();
        this.clientOrderId = request.clientOrderId();
        this.holding = holding;
        this.more = request.more();
        this.isConditional = request.isConditional();
        this.terms = terms;
        this.acceptedNs = acceptedNs;
        this.updatedNs = acceptedNs;
        this.workingNs = acceptedNs;
        this.list = list;
        this.isPending = list != null && list.isNextPending();
        this.isWorking = terms.stop() == null && !isPending;
    }

    /** The order has filled that it waited for. */
    public void release(long timeNs) {
        requireOpen();
        isPending = false;
        isWorking = terms.stop() == null;
        workingNs = timeNs;
        updatedNs = timeNs;
    }

    /** The price came that it waited for. */
    public void trigger(long timeNs) {
        requireOpen();
        isWorking = true;
        workingNs = timeNs;
        updatedNs = timeNs;
    }

    public void fill(PaperTrade trade) {
        requireOpen();
        if (trade.quantityLots() < 1 || trade.quantityLots() > leavesLots()) {
            throw new IllegalStateException("order " + orderId + " cannot fill " + trade.quantityLots() + " lots");
        }
        filledLots += trade.quantityLots();
        quoteUnits = Decimals.sum(quoteUnits, trade.quoteUnits());
        status = leavesLots() == 0 ? OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED;
        updatedNs = trade.timeNs();
    }

    public void amend(OrderTerms newTerms, String newClientOrderId, long timeNs) {
        requireOpen();
        if (newTerms.quantityLots() < filledLots) {
            throw new IllegalStateException("order " + orderId + " is filled beyond its quantity");
        }
        terms = newTerms;
        clientOrderId = newClientOrderId;
        amendments++;
        status = leavesLots() == 0 ? OrderStatus.FILLED : status;
        updatedNs = timeNs;
    }

    public void cancel(long timeNs) {
        requireOpen();
        status = OrderStatus.CANCELED;
        updatedNs = timeNs;
    }

    public void expire(long timeNs, String reason) {
        requireOpen();
        status = OrderStatus.EXPIRED;
        expiryReason = reason;
        updatedNs = timeNs;
    }

    private void requireOpen() {
        if (!status.isOpen()) {
            throw new IllegalStateException("order " + orderId + " is " + status);
        }
    }

    public long orderId() {
        return orderId;
    }

    public String account() {
        return account;
    }

    public Listing listing() {
        return holding.listing();
    }

    public String clientOrderId() {
        return clientOrderId;
    }

    public OrderTerms terms() {
        return terms;
    }

    /** What else the request said, or what holds where it said nothing. */
    public String text(String name, String otherwise) {
        return more.getOrDefault(name, otherwise);
    }

    /** How often it was changed. */
    public int amendments() {
        return amendments;
    }

    public OrderStatus status() {
        return status;
    }

    public long filledLots() {
        return filledLots;
    }

    public long leavesLots() {
        return terms.quantityLots() - filledLots;
    }

    /** Whether the venue has placed it, to liquidate or deleverage a position. */
    public boolean isForced() {
        return isDeleveraging()
                || (listing().market() == Market.USDM && clientOrderId.startsWith(ClientOrderIds.FORCED));
    }

    public boolean isDeleveraging() {
        return listing().market() == Market.USDM && clientOrderId.equals(ClientOrderIds.DELEVERAGING);
    }

    /** The position that it changes. */
    public Position position() {
        return holding.position(terms.positionSide());
    }

    /** Where it belongs. */
    public Holding holding() {
        return holding;
    }

    /** How much of it may fill now: what may only reduce a position never fills beyond it. */
    public long fillableLots() {
        return terms.mustReduce() ? Math.min(leavesLots(), position().closableLots(terms.side())) : leavesLots();
    }

    /** What the fills amount to, in 10^-8 of the quote asset. */
    public long quoteUnits() {
        return quoteUnits;
    }

    /** When the matching engine took it, by the venue's clock. */
    public long acceptedNs() {
        return acceptedNs;
    }

    /** The spot orders that it depends on, itself among them; null where there are none. */
    public @Nullable OrderList list() {
        return list;
    }

    /** Of that list; -1 where there is none. */
    public long listId() {
        return list == null ? -1 : list.listId();
    }

    /** Whether it waits for the first order of its list to fill. */
    public boolean isPending() {
        return isPending;
    }

    /** Whether it waits for its trigger without reserving funds or a position. */
    public boolean isDormant() {
        return isConditional && !isWorking;
    }

    /** Whether it waits for nothing, or no more. */
    public boolean isWorking() {
        return isWorking;
    }

    /** Since when it works, by the venue's clock; only to be asked for where it does. */
    public long workingNs() {
        return workingNs;
    }

    public long updatedNs() {
        return updatedNs;
    }

    /** Empty while it has not expired. */
    public String expiryReason() {
        return expiryReason;
    }
}
