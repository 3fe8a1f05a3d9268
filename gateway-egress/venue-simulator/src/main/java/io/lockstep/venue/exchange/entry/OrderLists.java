package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.account.OrderList;
import io.lockstep.venue.exchange.account.OrderTable;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.book.MarketTape;
import io.lockstep.venue.exchange.book.OrderRecorder;
import io.lockstep.venue.exchange.book.PaperMarket;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.order.ClientOrderIds;
import io.lockstep.venue.exchange.order.OrderStatus;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.ListKind;
import io.lockstep.venue.exchange.request.Operation;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.request.ReceiveWindow;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.exchange.service.RequestPipeline;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Accepts spot order lists, and releases or expires a list's other orders when one of them changes. */
public final class OrderLists {
    private final VenueTime time;
    private final OrderTable table;
    private final Listings listings;
    private final RequestPipeline path;
    private final OrderRecorder recorder;
    private final PaperMarket market;
    private final OrderEntry entry;
    private final StopOrders stops;

    public OrderLists(
            VenueTime time,
            OrderTable table,
            Listings listings,
            RequestPipeline path,
            OrderRecorder recorder,
            PaperMarket market,
            OrderEntry entry,
            StopOrders stops) {
        this.time = time;
        this.table = table;
        this.listings = listings;
        this.path = path;
        this.recorder = recorder;
        this.market = market;
        this.entry = entry;
        this.stops = stops;
    }

    /** An order of a list on its way to the matching engine. */
    private record Leg(Fact.Received order, OrderTerms terms) {}

    public void place(Caller caller, ListKind kind, Parameters parameters, Outcome.Answer answer) {
        final List<Fact.Received> received = new ArrayList<>();
        try {
            final ReceiveWindow window = path.admit(caller, Operation.of(kind), parameters);
            UnsupportedTerms.checkResponse(parameters);
            final List<Parameters> orders = kind.orders(parameters);
            final String name = parameters.find("listClientOrderId");
            ClientOrderIds.check(caller.market(), "listClientOrderId", name);
            for (final Parameters order : orders) {
                received.add(recorder.receive(caller.market(), caller.apiKey(), order));
            }
            final List<Leg> legs = new ArrayList<>();
            for (int i = 0; i < orders.size(); i++) {
                final Fact.Received order = received.get(i);
                legs.add(new Leg(order, entry.checkOnArrival(caller.market(), order, orders.get(i))));
            }
            ListRules.check(kind, legs.stream().map(Leg::terms).toList());
            path.enter(caller, answer, () -> {
                try {
                    window.checkAtMatching(caller.market(), time.epochNs());
                    return place(caller, kind, name, legs);
                } catch (Refusal refusal) {
                    legs.forEach(leg -> recorder.rejectUndecided(leg.order().orderId(), refusal.error()));
                    throw refusal;
                }
            });
        } catch (Refusal refusal) {
            received.forEach(order -> recorder.rejectUndecided(order.orderId(), refusal.error()));
            path.answer(caller.lane(), answer, new Outcome.Refused(refusal.error()));
        }
        recorder.commit();
    }

    private Outcome place(Caller caller, ListKind kind, @Nullable String name, List<Leg> legs) throws Refusal {
        final Fact.Received first = legs.getFirst().order();
        final Listing listing = listings.require(caller.market(), first.symbol());
        final PaperAccount account = path.account(caller);
        if (name != null
                && account.lists().stream()
                        .anyMatch(list -> list.isOpen() && list.clientOrderId().equals(name))) {
            throw new Refusal(VenueError.DUPLICATE_ORDER);
        }
        final MarketTape.Print last = market.tape(listing).last();
        if (kind.contingency().equals("OCO") && last != null) {
            ListRules.checkPrices(legs.stream().map(Leg::terms).toList(), last.priceTicks());
        }
        for (final Leg leg : legs.subList(0, kind.contingency().equals("OTO") ? 1 : legs.size())) {
            entry.checkAtMatching(leg.order(), listing, leg.terms());
        }
        if (account.holding(listing).open().size() + legs.size()
                > listing.caps().orders()) {
            throw new Refusal(VenueError.filter("MAX_NUM_ORDERS"));
        }
        if (account.lists().stream()
                        .filter(list -> list.isOpen() && list.listing() == listing)
                        .count()
                >= listing.caps().orderLists()) {
            throw new Refusal(VenueError.filter("MAX_NUM_ORDER_LISTS"));
        }
        if (legs.stream().map(leg -> leg.order().clientOrderId()).distinct().count() < legs.size()) {
            throw new Refusal(VenueError.DUPLICATE_ORDER);
        }

        // From here on the orders are the venue's.
        recorder.takeRecentTrades();
        final OrderList list = recorder.list(
                kind.contingency(), name, legs.stream().map(Leg::order).toList());
        final List<PaperOrder> orders = new ArrayList<>();
        legs.forEach(leg -> orders.add(recorder.accept(leg.order().orderId())));
        recorder.tell(list);
        orders.stream().filter(order -> !order.isPending()).forEach(stops::begin);
        final List<PaperTrade> trades = recorder.takeRecentTrades();
        return new Outcome.ListPlaced(
                list,
                orders.stream()
                        .map(order -> new Outcome.Placed(
                                order,
                                trades.stream()
                                        .filter(trade -> trade.orderId() == order.orderId())
                                        .toList()))
                        .toList());
    }

    /** Something happened to an order of a list. */
    public void settle(OrderList list) {
        final PaperOrder first = list.orders().getFirst();
        for (final PaperOrder order : list.behind()) {
            if (!order.isPending() || !order.status().isOpen()) {
                continue;
            }
            if (first.status() == OrderStatus.FILLED) {
                release(order);
            } else if (!first.status().isOpen()) {
                recorder.expire(order, "OTO_PHASE_ONE_EXPIRED");
            }
        }
        final List<PaperOrder> pair = list.pair();
        if (pair.stream().anyMatch(OrderLists::hasBegun)) {
            pair.stream()
                    .filter(order -> order.status().isOpen() && !hasBegun(order))
                    .forEach(order -> {
                        market.book(order.listing()).remove(order);
                        recorder.expire(order, "OCO_TRIGGER");
                    });
        }
        if (list.hasJustEnded()) {
            recorder.tell(list);
        }
    }

    /** Whether it has filled, ended, or found the price that it waited for: the other of its pair is not needed any more. */
    private static boolean hasBegun(PaperOrder order) {
        final boolean isTriggered = order.terms().stop() != null && order.isWorking();
        return order.filledLots() > 0 || !order.status().isOpen() || isTriggered;
    }

    /** What it waited for has filled: it comes to the book, unless it may not any more. */
    private void release(PaperOrder order) {
        try {
            entry.checkReleased(order);
        } catch (Refusal _) {
            recorder.expire(order, "REJECTED");
            return;
        }
        recorder.release(order);
        stops.begin(order);
    }

    public void cancel(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.LIST_CANCEL, parameters, answer, window -> {
            window.checkAtMatching(caller.market(), time.epochNs());
            final Listing listing = listings.require(caller.market(), parameters.find("symbol"));
            final OrderList list = find(caller, parameters, "listClientOrderId");
            if (list == null || !list.isOpen() || list.listing() != listing) {
                throw new Refusal(VenueError.UNKNOWN_ORDER);
            }
            return entry.cancel(list, parameters.find("newClientOrderId"));
        });
    }

    public void status(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.LIST_STATUS, parameters, answer, _ -> {
            final OrderList list = find(caller, parameters, "origClientOrderId");
            if (list == null) {
                throw new Refusal(VenueError.NO_SUCH_LIST);
            }
            return new Outcome.Lists(List.of(list), true);
        });
    }

    private @Nullable OrderList find(Caller caller, Parameters parameters, String byName) throws Refusal {
        final long id = parameters.findNumber("orderListId", -1);
        final String name = parameters.find(byName);
        if (id < 0 && name == null) {
            throw new Refusal(VenueError.missingEither(byName, "orderListId"));
        }
        for (final OrderList list : path.account(caller).lists().reversed()) {
            if ((id < 0 || list.listId() == id)
                    && (name == null || list.clientOrderId().equals(name))) {
                return list;
            }
        }
        return null;
    }

    public void open(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.LIST_OPEN, parameters, answer, _ -> {
            final List<OrderList> lists = path.account(caller).lists();
            return new Outcome.Lists(lists.stream().filter(OrderList::isOpen).toList(), false);
        });
    }

    /** Open or ended: from an id on, or the latest. */
    public void all(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(
                caller,
                Operation.LIST_ALL,
                parameters,
                answer,
                _ -> new Outcome.Lists(
                        ListRules.select(parameters, path.account(caller).lists()), false));
    }

    /** What a cut-off moment may have left. */
    public void settleRestored() {
        for (final PaperAccount account : table.accounts()) {
            account.lists().stream().filter(OrderList::isOpen).forEach(this::settle);
        }
        recorder.commit();
    }
}
