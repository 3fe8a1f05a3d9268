package io.lockstep.venue.exchange.account;

import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import java.util.ArrayList;
import java.util.List;

/**
 * Spot orders that depend on each other. Of a pair, the first to begin ends the other (OCO). Orders behind a first one wait
 * until it has filled whole, and end if it does not (OTO); where two wait, they are a pair.
 */
public final class OrderList {
    /** Is told when a list begins and when it has ended. */
    @FunctionalInterface
    public interface Listener {
        void onList(OrderList list);
    }

    private static final int PAIR = 2;

    private final Fact.Listed fact;
    private final Listing listing;
    private boolean isTold;
    private final List<PaperOrder> orders = new ArrayList<>();

    public OrderList(Fact.Listed fact, Listing listing) {
        this.fact = fact;
        this.listing = listing;
    }

    /** The orders come in the order in which the list names them. */
    public void add(PaperOrder order) {
        orders.add(order);
    }

    /** Whether the next order waits for the first. */
    public boolean isNextPending() {
        return isTriggered() && !orders.isEmpty();
    }

    /** Whether its first order triggers the others. */
    private boolean isTriggered() {
        return fact.contingency().equals("OTO");
    }

    /** Those that wait for the first, or did; empty where none ever does. */
    public List<PaperOrder> behind() {
        return isTriggered() ? orders.subList(1, orders.size()) : List.of();
    }

    /** Those of which one ends the other; empty where there are none. */
    public List<PaperOrder> pair() {
        final List<PaperOrder> alike = isTriggered() ? behind() : orders;
        return alike.size() == PAIR ? alike : List.of();
    }

    public long listId() {
        return fact.listId();
    }

    /** OCO or OTO; one of three orders is OTO too. */
    public String contingency() {
        return fact.contingency();
    }

    public String clientOrderId() {
        return fact.clientOrderId();
    }

    public String account() {
        return fact.account();
    }

    public Listing listing() {
        return listing;
    }

    public List<PaperOrder> orders() {
        return orders;
    }

    /** Whether it has ended since this was asked last. */
    public boolean hasJustEnded() {
        final boolean hasEnded = !isTold && !isOpen();
        isTold |= hasEnded;
        return hasEnded;
    }

    public boolean isOpen() {
        return orders.stream().anyMatch(order -> order.status().isOpen());
    }

    /** When it came, by the venue's clock. */
    public long acceptedNs() {
        return fact.timeNs();
    }

    /** When one of its orders last changed, by the venue's clock. */
    public long updatedNs() {
        return orders.stream().mapToLong(PaperOrder::updatedNs).max().orElse(fact.timeNs());
    }
}
