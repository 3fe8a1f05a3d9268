package io.lockstep.venue.exchange.service;

import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Operation;
import io.lockstep.venue.exchange.request.Parameters;
import java.util.ArrayList;
import java.util.List;

/** Handles queries for an account's orders and trades. */
public final class OrderHistory {
    private static final int TRADES_LISTED = 500;
    private static final int TRADES_LISTED_MAX = 1_000;

    private final RequestPipeline path;
    private final Listings listings;

    public OrderHistory(RequestPipeline path, Listings listings) {
        this.path = path;
        this.listings = listings;
    }

    /** Open orders: on one symbol, or on all of the market. */
    public void open(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.OPEN_ORDERS, parameters, answer, _ -> {
            final List<PaperOrder> open = new ArrayList<>();
            for (final Listing listing : wanted(caller, parameters)) {
                open.addAll(path.account(caller).holding(listing).open());
            }
            return new Outcome.Orders(open);
        });
    }

    /** Orders on a symbol, open or ended. */
    public void all(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(
                caller,
                Operation.ALL_ORDERS,
                parameters,
                answer,
                _ -> new Outcome.Orders(OrderQuery.parse(parameters).select(holding(caller, parameters))));
    }

    /** Trades on a symbol: from a trade id on, or the latest. */
    public void trades(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.TRADES, parameters, answer, _ -> {
            final Holding holding = holding(caller, parameters);
            final TradeQuery query = TradeQuery.parse(parameters, TRADES_LISTED, TRADES_LISTED_MAX);
            return new Outcome.Trades(holding.listing(), query.select(holding));
        });
    }

    /** USD-M: orders by which the venue closed positions, on one symbol or on all. */
    public void forced(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.FORCED, parameters, answer, _ -> {
            final List<PaperOrder> forced = new ArrayList<>();
            final String type = parameters.find("autoCloseType");
            for (final Listing listing : wanted(caller, parameters)) {
                final Holding holding = path.account(caller).holding(listing);
                OrderQuery.parse(parameters).select(holding).stream()
                        .filter(PaperOrder::isForced)
                        .filter(order -> type == null || type.equals("ADL") == order.isDeleveraging())
                        .forEach(forced::add);
            }
            return new Outcome.Orders(forced);
        });
    }

    private List<Listing> wanted(Caller caller, Parameters parameters) throws Refusal {
        final String symbol = parameters.find("symbol");
        return symbol == null ? listings.in(caller.market()) : List.of(listings.require(caller.market(), symbol));
    }

    private Holding holding(Caller caller, Parameters parameters) throws Refusal {
        return path.account(caller).holding(listings.require(caller.market(), parameters.find("symbol")));
    }
}
