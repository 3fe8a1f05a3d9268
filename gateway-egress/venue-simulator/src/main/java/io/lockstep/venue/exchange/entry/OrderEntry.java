package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.OrderList;
import io.lockstep.venue.exchange.account.OrderTable;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.book.OrderRecorder;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.book.PaperMarket;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.margin.MarginControl;
import io.lockstep.venue.exchange.order.ClientOrderIds;
import io.lockstep.venue.exchange.order.OrderStatus;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.Stop;
import io.lockstep.venue.exchange.order.TimeInForce;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.request.ReceiveWindow;
import io.lockstep.venue.exchange.service.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Places and cancels orders. Each operation runs all its checks first, and cannot be rejected after them. */
public final class OrderEntry {
    private final VenueTime time;
    private final Listings listings;
    private final OrderTable table;
    private final OrderRecorder recorder;
    private final PaperMarket market;
    private final MarginControl margins;
    private final StopOrders stops;
    private final SpotBalanceCheck funds;

    /** A deviation from every exchange. */
    boolean acceptsDuplicateIds;

    boolean rejectsOversizedExits;

    public OrderEntry(
            VenueTime time,
            Listings listings,
            OrderTable table,
            OrderRecorder recorder,
            PaperMarket market,
            MarginControl margins,
            StopOrders stops,
            SpotBalanceCheck funds) {
        this.time = time;
        this.listings = listings;
        this.table = table;
        this.recorder = recorder;
        this.market = market;
        this.margins = margins;
        this.stops = stops;
        this.funds = funds;
    }

    /** What can be said of an order when it arrives. */
    public OrderTerms checkOnArrival(Market ofMarket, Fact.Received order, Parameters parameters) throws Refusal {
        final Listing listing = listings.require(ofMarket, parameters.find("symbol"));
        UnsupportedTerms.check(ofMarket, parameters);
        ClientOrderIds.check(ofMarket, "newClientOrderId", parameters.find("newClientOrderId"));
        checkOpen(listing);
        final OrderTerms terms = OrderTerms.parse(listing, order);
        GoodTillDateExpiry.check(terms, parameters, time.epochMs());
        final PaperBook book = market.book(listing);
        final OrderTerms settled = BookTerms.settle(listing, order, terms, book);
        final long quoteUnits = BookTerms.quoteUnits(order);
        if (quoteUnits > 0) {
            Filters.checkNotional(listing, quoteUnits, true);
            Filters.checkMarketQuantity(listing, settled.quantityLots());
        } else {
            checkFilters(listing, settled, book.referenceTicks(terms.side()));
        }
        return terms;
    }

    /** What can be said of an order that will be placed when its price has come. */
    public void checkWaiting(Fact.Received order, Parameters parameters, Stop stop) throws Refusal {
        final Listing listing = listings.require(order.market(), order.symbol());
        UnsupportedTerms.check(order.market(), parameters);
        final OrderTerms terms = OrderTerms.parse(listing, order);
        if (terms.priceTicks() == 0 && !terms.type().isMarket()) {
            BookTerms.settle(listing, order, terms, market.book(listing)); // its price is the book's then
            return;
        }
        Filters.check(listing, terms, stop.ticks());
        if (!terms.type().isMarket()) {
            Filters.checkWaitingBand(listing, terms, stop.ticks());
        }
    }

    /** In a break nothing new comes, and where orders can only be cancelled neither. */
    public static void checkOpen(Listing listing) throws Refusal {
        if (!listing.isTrading()) {
            throw new Refusal(listing.market() == Market.SPOT ? VenueError.CLOSED : VenueError.USDM_CLOSED);
        }
    }

    /** @param bestTicks where a market order would begin to trade; 0 is not known */
    void checkFilters(Listing listing, OrderTerms terms, long bestTicks) throws Refusal {
        final boolean needsReference =
                terms.type().isMarket() || listing.rules().terms().bandUpPpm() > 0;
        final long referenceTicks = needsReference ? market.judgedByTicks(listing) : 0;
        Filters.check(listing, terms, referenceTicks > 0 ? referenceTicks : bestTicks);
        Filters.checkBand(listing, terms, referenceTicks, bestTicks);
    }

    /** The order has come to the matching engine. */
    Outcome place(Fact.Received request, OrderTerms terms, ReceiveWindow window) throws Refusal {
        try {
            window.checkAtMatching(request.market(), time.epochNs());
        } catch (Refusal refusal) {
            recorder.reject(request.orderId(), refusal.error());
            throw refusal;
        }
        return place(request, terms);
    }

    /** The same for an order that nobody sent just now. */
    public Outcome place(Fact.Received request, OrderTerms asked) throws Refusal {
        final Listing listing = listings.require(request.market(), request.symbol());
        final PaperBook book = market.book(listing);
        final OrderTerms terms;
        try {
            terms = BookTerms.settle(listing, request, asked, book);
            checkAtMatching(request, listing, terms);
        } catch (Refusal refusal) {
            recorder.reject(request.orderId(), refusal.error());
            throw refusal;
        }

        // From here on the order is the venue's.
        recorder.takeRecentTrades();
        final OrderTerms accepted = withinPosition(request, listing, terms);
        final PaperOrder order = accepted.equals(asked)
                ? recorder.accept(request.orderId())
                : recorder.accept(request.orderId(), listing, accepted);
        stops.begin(order);
        return new Outcome.Placed(order, recorder.takeRecentTrades());
    }

    private OrderTerms withinPosition(Fact.Received request, Listing listing, OrderTerms terms) {
        final PaperAccount account = terms.mustReduce() ? table.findAccount(request.account()) : null;
        return account == null ? terms : ReduceOnlyRules.shrunk(account.holding(listing), terms);
    }

    /**
     * As {@link #place(Fact.Received, OrderTerms, ReceiveWindow)}, but what the market forbids is no refusal: the order is
     * taken, and ends at once.
     */
    Outcome placeOrEnd(Fact.Received request, OrderTerms terms, ReceiveWindow window) throws Refusal {
        final Listing listing = listings.require(request.market(), request.symbol());
        final PaperBook book = market.book(listing);
        final boolean wouldTake = terms.isPostOnly() && book.wouldTake(terms.side(), terms.priceTicks());
        if (!wouldTake && (!terms.isAllOrNothing() || book.canFill(terms))) {
            return place(request, terms, window);
        }
        try {
            window.checkAtMatching(request.market(), time.epochNs());
            checkAccount(request, listing, terms);
        } catch (Refusal refusal) {
            recorder.reject(request.orderId(), refusal.error());
            throw refusal;
        }
        final PaperOrder order = recorder.accept(request.orderId());
        recorder.expire(order, (wouldTake ? TimeInForce.GTX : TimeInForce.FOK).name());
        return new Outcome.Placed(order, List.of());
    }

    public void checkAtMatching(Fact.Received request, Listing listing, OrderTerms terms) throws Refusal {
        checkAccount(request, listing, terms);
        checkAgainstMarket(listing, terms);
    }

    /** Whether the account may have such an order. */
    private void checkAccount(Fact.Received request, Listing listing, OrderTerms terms) throws Refusal {
        final boolean isSpot = listing.market() == Market.SPOT;
        final PaperBook book = market.book(listing);
        final PaperAccount account = table.openAccount(request.account());
        if (account == null) {
            throw new Refusal(VenueError.API_KEY_REFUSED);
        }
        final Holding holding = account.holding(listing);
        if (holding.isOpen(request.clientOrderId()) && !acceptsDuplicateIds) {
            throw new Refusal(isSpot ? VenueError.DUPLICATE_ORDER : VenueError.USDM_DUPLICATE_ORDER);
        }
        if (holding.open().size() >= listing.caps().orders()) {
            throw new Refusal(isSpot ? VenueError.filter("MAX_NUM_ORDERS") : VenueError.USDM_TOO_MANY_ORDERS);
        }
        if (isSpot) {
            Filters.checkPosition(account, holding, terms);
            if (!request.isConditional()) {
                funds.check(account, listing, terms, book);
            }
        } else {
            ReduceOnlyRules.check(account, holding, terms);
            if (rejectsOversizedExits && !ReduceOnlyRules.shrunk(holding, terms).equals(terms)) {
                throw new Refusal(VenueError.USDM_REDUCE_ONLY);
            }
            margins.check(account, holding, terms, book.referenceTicks(terms.side()), null);
        }
        if (terms.stop() != null) {
            if (holding.open().stream().filter(order -> !order.isWorking()).count()
                    >= listing.caps().algoOrders()) {
                throw new Refusal(VenueError.filter("MAX_NUM_ALGO_ORDERS"));
            }
        }
    }

    /** Whether an order that waited for another may come to the book now. */
    public void checkReleased(PaperOrder order) throws Refusal {
        final PaperAccount account = table.openAccount(order.account());
        if (account != null) {
            funds.check(account, order.listing(), order.terms(), market.book(order.listing()));
        }
        checkAgainstMarket(order.listing(), order.terms());
    }

    /** Whether an order fits what the market is now: it must not have to do what it may not. */
    private void checkAgainstMarket(Listing listing, OrderTerms terms) throws Refusal {
        final boolean isSpot = listing.market() == Market.SPOT;
        final PaperBook book = market.book(listing);
        if (terms.stop() != null) {
            stops.check(listing, terms.stop());
            return;
        }
        if (terms.isPostOnly() && book.wouldTake(terms.side(), terms.priceTicks())) {
            throw new Refusal(isSpot ? VenueError.WOULD_TAKE : VenueError.USDM_WOULD_TAKE);
        }
        if (terms.isAllOrNothing() && !isSpot && !book.canFill(terms)) {
            throw new Refusal(VenueError.USDM_FOK_NOT_FILLED);
        }
    }

    /** Whether an order may become this. */
    void checkMargin(PaperOrder order, OrderTerms terms) throws Refusal {
        final PaperAccount account = table.openAccount(order.account());
        if (account != null) {
            margins.check(account, order.holding(), terms, 0, order);
        }
    }

    /** The cancel has come to the matching engine. */
    Outcome cancel(Caller caller, Parameters parameters, ReceiveWindow window) throws Refusal {
        window.checkAtMatching(caller.market(), time.epochNs());
        final PaperOrder order = find(caller, parameters, VenueError.UNKNOWN_ORDER);
        if (!order.status().isOpen()) {
            throw new Refusal(VenueError.UNKNOWN_ORDER);
        }
        checkRestrictions(order, parameters.find("cancelRestrictions"));

        // From here on the cancel must succeed.
        return cancel(order, parameters.find("newClientOrderId"));
    }

    private static void checkRestrictions(PaperOrder order, @Nullable String restrictions) throws Refusal {
        if (restrictions == null) {
            return;
        }
        final OrderStatus wanted = switch (restrictions) {
            case "ONLY_NEW" -> OrderStatus.NEW;
            case "ONLY_PARTIALLY_FILLED" -> OrderStatus.PARTIALLY_FILLED;
            default -> throw new Refusal(VenueError.CANCEL_RESTRICTIONS);
        };
        if (order.status() != wanted) {
            throw new Refusal(VenueError.CANCEL_RESTRICTED);
        }
    }

    /**
     * Takes an open order off, and with it all of its list.
     *
     * @param name of the cancel; null is the venue's own
     */
    Outcome cancel(PaperOrder order, @Nullable String name) {
        if (order.list() != null) {
            return cancel(order.list(), name);
        }
        final String cancelClientOrderId = name == null ? ClientOrderIds.ofCancel(order.orderId()) : name;
        market.book(order.listing()).remove(order);
        recorder.cancel(order, cancelClientOrderId);
        return new Outcome.Cancelled(order, cancelClientOrderId);
    }

    /** Takes all of a list off that is open. */
    public Outcome cancel(OrderList list, @Nullable String name) {
        final List<Outcome.Cancelled> cancelled = new ArrayList<>();
        for (final PaperOrder order : list.orders()) {
            if (order.status().isOpen()) {
                final String cancelClientOrderId = name == null ? ClientOrderIds.ofCancel(order.orderId()) : name;
                market.book(order.listing()).remove(order);
                recorder.cancel(order, cancelClientOrderId);
                cancelled.add(new Outcome.Cancelled(order, cancelClientOrderId));
            }
        }
        return new Outcome.ListCancelled(list, cancelled);
    }

    /** Whether an open order of the same account and symbol has this name. */
    boolean isOpen(PaperOrder other, String clientOrderId) throws Refusal {
        final PaperAccount account = table.openAccount(other.account());
        final Holding holding = account == null ? null : account.findHolding(other.listing());
        return holding != null && holding.isOpen(clientOrderId);
    }

    /** The order that a request names, if it is the caller's. */
    PaperOrder find(Caller caller, Parameters parameters, VenueError ifNone) throws Refusal {
        final Listing listing = listings.require(caller.market(), parameters.find("symbol"));
        final PaperAccount account = table.openAccount(caller.apiKey());
        final Holding holding = account == null ? null : account.findHolding(listing);
        if (holding == null) {
            throw new Refusal(ifNone);
        }
        final long orderId = parameters.findNumber("orderId", 0);
        final String clientOrderId = parameters.find("origClientOrderId");
        final PaperOrder order =
                orderId > 0 ? table.find(orderId) : clientOrderId == null ? null : holding.find(clientOrderId);
        final boolean isTheCallers =
                order != null && order.account().equals(caller.apiKey()) && order.listing() == listing;
        if (order == null || !isTheCallers) {
            throw new Refusal(ifNone);
        }
        if (orderId > 0 && clientOrderId != null && !order.clientOrderId().equals(clientOrderId)) {
            throw new Refusal(ifNone);
        }
        return order;
    }

    /** A request that names an order must name it one way or the other. */
    static void checkNamesOrder(Parameters parameters) throws Refusal {
        if (parameters.findNumber("orderId", 0) == 0 && parameters.find("origClientOrderId") == null) {
            throw new Refusal(VenueError.missingEither("origClientOrderId", "orderId"));
        }
    }

    /**
     * Settles what the ledger left open when the venue stopped: what had not been matched never will be; what could not
     * rest is over; what rested rests again, with its place in the queue unknown.
     */
    public void settleRestored() {
        for (final Fact.Received request : List.copyOf(table.undecided())) {
            recorder.reject(request.orderId(), VenueError.LOST_IN_RESTART);
        }
        for (final PaperOrder order : table.open()) {
            if (order.isPending()) {
                continue; // the first of its list decides
            }
            if (!order.isWorking()) {
                stops.begin(order);
            } else if (order.terms().canRest()) {
                stops.rest(order);
            } else {
                recorder.expire(order, "RESTART");
            }
        }
        recorder.commit();
    }
}
