package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.book.OrderRecorder;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.book.PaperMarket;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueLimits;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.ClientOrderIds;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.OrderType;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.request.ReceiveWindow;
import io.lockstep.venue.exchange.service.Outcome;
import java.util.ArrayList;
import java.util.List;

/** Changes resting orders: cancel all, cancel and replace, reduce, and modify. */
public final class OrderChanges {
    private final VenueTime time;
    private final Listings listings;
    private final OrderRecorder recorder;
    private final PaperMarket market;
    private final OrderEntry entry;

    public OrderChanges(
            VenueTime time, Listings listings, OrderRecorder recorder, PaperMarket market, OrderEntry entry) {
        this.time = time;
        this.listings = listings;
        this.recorder = recorder;
        this.market = market;
        this.entry = entry;
    }

    /** All open orders of an account on one symbol, or on all of a market. */
    Outcome cancelAll(Holding holding) {
        final List<Outcome> cancelled = new ArrayList<>();
        for (final PaperOrder order : List.copyOf(holding.open())) {
            if (order.status().isOpen()) { // its list may have gone with another
                cancelled.add(entry.cancel(order, null));
            }
        }
        return new Outcome.CancelledAll(cancelled);
    }

    /** One order is cancelled and another placed, the second only if the first was, unless failure is allowed. */
    Outcome replace(Caller caller, Parameters parameters, Fact.Received order, OrderTerms terms, ReceiveWindow window) {
        Outcome cancelled;
        try {
            cancelled = entry.cancel(caller, ofCancel(parameters), window);
        } catch (Refusal refusal) {
            cancelled = new Outcome.Refused(refusal.error());
        }
        final boolean stopsOnFailure = !"ALLOW_FAILURE".equals(parameters.find("cancelReplaceMode"));
        if (cancelled instanceof Outcome.Refused && stopsOnFailure) {
            recorder.reject(order.orderId(), VenueError.REPLACE_FAILED);
            return new Outcome.Replaced(cancelled, null);
        }
        try {
            return new Outcome.Replaced(cancelled, entry.place(order, terms, window));
        } catch (Refusal refusal) {
            return new Outcome.Replaced(cancelled, new Outcome.Refused(refusal.error()));
        }
    }

    /** What a cancel request would say. */
    private static Parameters ofCancel(Parameters parameters) throws Refusal {
        final Parameters cancel = new Parameters();
        cancel.copy(parameters, "symbol", "symbol");
        cancel.copy(parameters, "cancelOrderId", "orderId");
        cancel.copy(parameters, "cancelOrigClientOrderId", "origClientOrderId");
        cancel.copy(parameters, "cancelNewClientOrderId", "newClientOrderId");
        OrderEntry.checkNamesOrder(cancel);
        return cancel;
    }

    /** Spot: an order becomes smaller, under a new name, and keeps its place. */
    Outcome shrink(Caller caller, Parameters parameters, ReceiveWindow window) throws Refusal {
        window.checkAtMatching(caller.market(), time.epochNs());
        final PaperOrder order = open(caller, parameters);
        final Listing listing = order.listing();
        final OrderTerms terms = order.terms()
                .with(order.terms().priceTicks(), OrderTerms.quantity(listing, parameters.require("newQty")));
        Filters.check(listing, terms, 0);
        if (order.amendments() >= VenueLimits.AMENDMENTS) {
            throw new Refusal(VenueError.TOO_MANY_AMENDMENTS);
        }
        if (terms.quantityLots() >= order.terms().quantityLots() || terms.quantityLots() <= order.filledLots()) {
            throw new Refusal(VenueError.AMEND_REFUSED);
        }
        final String original = order.clientOrderId();
        final String sent = parameters.find("newClientOrderId");
        ClientOrderIds.check(caller.market(), "newClientOrderId", sent);
        final String renamed = sent == null ? ClientOrderIds.ofAmendment(order.orderId(), order.amendments()) : sent;
        if (!renamed.equals(original) && entry.isOpen(order, renamed)) {
            throw new Refusal(VenueError.DUPLICATE_ORDER);
        }

        // From here on it must succeed.
        final long number = recorder.amend(order, terms, renamed, original);
        return new Outcome.Amended(order, original, number);
    }

    /** USD-M: price and quantity change, and the place in the queue is lost. */
    Outcome modify(Caller caller, Parameters parameters, ReceiveWindow window) throws Refusal {
        window.checkAtMatching(caller.market(), time.epochNs());
        final PaperOrder order = open(caller, parameters);
        final Listing listing = order.listing();
        if (order.terms().type() != OrderType.LIMIT) {
            throw new Refusal(VenueError.INVALID_TYPE);
        }
        if (!order.terms().side().name().equals(parameters.require("side"))) {
            throw new Refusal(VenueError.INVALID_SIDE);
        }
        final OrderTerms terms = order.terms()
                .with(
                        OrderTerms.price(listing, parameters.require("price")),
                        OrderTerms.quantity(listing, parameters.require("quantity")));
        entry.checkFilters(listing, terms, 0);
        if (terms.equals(order.terms())) {
            throw new Refusal(VenueError.USDM_NOTHING_MODIFIED);
        }
        entry.checkMargin(order, terms);

        // From here on it must succeed; an order that cannot go on as it is wanted is cancelled.
        final PaperBook book = market.book(listing);
        book.remove(order);
        final boolean wouldTake = terms.isPostOnly() && book.wouldTake(terms.side(), terms.priceTicks());
        if (terms.quantityLots() <= order.filledLots() || wouldTake) {
            recorder.cancel(order, ClientOrderIds.ofCancel(order.orderId()));
            return new Outcome.Found(order);
        }
        recorder.amend(order, terms, order.clientOrderId(), order.clientOrderId());
        book.take(order);
        if (order.status().isOpen()) {
            book.rest(order);
        }
        return new Outcome.Found(order);
    }

    /** An order gets another price or quantity; one that only becomes smaller keeps its place. */
    Outcome amend(Caller caller, Parameters parameters, ReceiveWindow window) throws Refusal {
        window.checkAtMatching(caller.market(), time.epochNs());
        final PaperOrder order = open(caller, parameters);
        final Listing listing = order.listing();
        final OrderTerms before = order.terms();
        if (before.type().isMarket() || !order.isWorking()) {
            throw new Refusal(VenueError.INVALID_TYPE);
        }
        final String price = parameters.find("price");
        final String quantity = parameters.find("quantity");
        final OrderTerms wanted = before.with(
                price == null ? before.priceTicks() : OrderTerms.price(listing, price),
                quantity == null ? before.quantityLots() : OrderTerms.quantity(listing, quantity));
        entry.checkFilters(listing, wanted, 0);
        final PaperBook book = market.book(listing);
        if (wanted.isPostOnly() && book.wouldTake(wanted.side(), wanted.priceTicks())) {
            throw new Refusal(VenueError.WOULD_TAKE);
        }
        if (caller.market() == Market.USDM) {
            entry.checkMargin(order, wanted);
        }

        // From here on it must succeed; an order that has filled what it is to have is done.
        final OrderTerms terms = wanted.with(wanted.priceTicks(), Math.max(wanted.quantityLots(), order.filledLots()));
        final boolean keepsPlace =
                terms.priceTicks() == before.priceTicks() && terms.quantityLots() <= before.quantityLots();
        if (!keepsPlace || terms.quantityLots() == order.filledLots()) {
            book.remove(order);
        }
        recorder.amend(order, terms, order.clientOrderId(), order.clientOrderId());
        if (!keepsPlace && order.status().isOpen()) {
            book.take(order);
            if (order.status().isOpen()) {
                book.rest(order);
            }
        }
        return new Outcome.Found(order);
    }

    private PaperOrder open(Caller caller, Parameters parameters) throws Refusal {
        listings.require(caller.market(), parameters.find("symbol"));
        final PaperOrder order = entry.find(caller, parameters, VenueError.NO_SUCH_ORDER);
        if (!order.status().isOpen()) {
            throw new Refusal(VenueError.NO_SUCH_ORDER);
        }
        OrderEntry.checkOpen(order.listing());
        return order;
    }
}
