package io.lockstep.venue.bybit;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.book.MarketTape;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.RequestWindows;
import io.lockstep.venue.face.Row;
import io.lockstep.venue.face.TradeFaults;
import io.lockstep.venue.server.Restrictions;
import io.lockstep.venue.server.ServerSettings;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The requests that change orders or settings. Parameters that the paper venue does not simulate are rejected. */
final class OrderApi {
    private static final List<String> UNSUPPORTED =
            List.of("takeProfit", "stopLoss", "orderIv", "slippageTolerance", "bboLevel");

    /** A filter, margin, reduce-only, and too many stops. */
    private static final Set<Integer> LATE_CODES = Set.of(-1013, -2019, -2022, -4045);

    private static final int SPOT_PER_SECOND = 20;
    private static final int LINEAR_PER_SECOND = 10;

    private final PaperVenue venue;
    private final Restrictions restrictions;
    private final TradeFaults faults;
    private final BybitFrontEnd.Configured options;
    private final PrivateTopics topics;
    private final RequestWindows windows = new RequestWindows();

    OrderApi(PaperVenue venue, ServerSettings settings, BybitFrontEnd.Configured options, PrivateTopics topics) {
        this.venue = venue;
        this.options = options;
        this.topics = topics;
        restrictions = settings.restrictions();
        faults = new TradeFaults(
                venue, settings.faults(), BybitErrors.TIMED_OUT, BybitErrors.UNAVAILABLE, BybitErrors.BUSY);
    }

    void post(String endpoint, Call call) throws Refusal {
        admit(endpoint, call);
        final Parameters parameters = call.parameters();
        final Caller caller = call.caller();
        switch (endpoint) {
            case "order/create" -> {
                describe(call, parameters);
                final Listing listing = call.listing();
                withFaults(
                        call,
                        true,
                        answer -> venue.unified()
                                .place(caller, parameters, outcome -> answer.prepare(receipt(call, listing, outcome))));
            }
            case "order/amend" -> {
                identify(call, parameters);
                oneOf(call.args(), "triggerPrice", "");
                parameters.put("price", call.args().text("price"));
                parameters.put("quantity", call.args().text("qty"));
                withFaults(call, false, answer -> venue.unified().amend(caller, parameters, answer));
            }
            case "order/cancel" -> {
                identify(call, parameters);
                withFaults(call, false, answer -> venue.orderRequests().cancel(caller, parameters, answer));
            }
            case "order/cancel-all" -> call.answer(account -> cancelAll(call, account));
            case "position/set-leverage" -> {
                parameters.put("symbol", call.listing().symbol());
                parameters.put(
                        "leverage",
                        oneOf(call.args(), "sellLeverage", call.args().require("buyLeverage")));
                venue.accounts().setLeverage(caller, parameters, outcome -> call.respond(outcome, call));
            }
            case "position/switch-mode" -> {
                parameters.put(
                        "dualSidePosition",
                        Boolean.toString(oneOf(call.args(), "mode", "0", "3").equals("3")));
                venue.accounts().setPositionMode(caller, parameters, outcome -> call.respond(outcome, call));
            }
            default -> throw new Refusal(BybitErrors.NO_ROUTE);
        }
    }

    /** Errors of authentication, deadline and identity stay in the response. */
    private Outcome receipt(Call call, Listing listing, Outcome outcome) {
        if (options.rejectsLate()
                && call.args().find("triggerPrice") != null
                && outcome instanceof Outcome.Refused(var error)
                && (error.equals(VenueError.WOULD_TRIGGER) || LATE_CODES.contains(error.code()))) {
            return new Outcome.Told(topics.rejectLater(call, listing));
        }
        return outcome;
    }

    private void admit(String endpoint, Call call) throws Refusal {
        if (!restrictions.keyMayTrade()) {
            throw new Refusal(BybitErrors.NO_PERMISSION);
        }
        final int limit = call.isSpot() ? SPOT_PER_SECOND : LINEAR_PER_SECOND;
        if (options.hasRateLimits()
                && !windows.admit(
                        call.apiKey(),
                        endpoint + call.caller().market(),
                        limit,
                        1_000,
                        VenueTime.toMs(venue.time().monotonicNs()))) {
            throw new Refusal(BybitErrors.RATE_LIMITED);
        }
        for (final String name : UNSUPPORTED) {
            oneOf(call.args(), name, "");
        }
    }

    private void withFaults(Call call, boolean isNew, Consumer<Outcome.Answer> request) {
        faults.ask(isNew, call, to -> request.accept(outcome -> call.respond(outcome, to)));
    }

    private Row cancelAll(Call call, PaperAccount account) throws Refusal {
        final List<PaperOrder> open = call.listings().stream()
                .flatMap(listing -> account.holding(listing).open().stream())
                .filter(order -> call.matches("orderFilter", OrderRows.filter(order)))
                .toList();
        open.forEach(venue.unified()::cancel);
        return new Row()
                .list("list", open.stream().map(OrderRows::ids).toList())
                .put("success", "1");
    }

    private static void identify(Call call, Parameters parameters) throws Refusal {
        parameters.put("symbol", call.listing().symbol());
        final String id = call.args().find("orderId");
        if (id == null) {
            parameters.put("origClientOrderId", call.args().require("orderLinkId"));
        } else {
            parameters.put("orderId", Long.toString(OrderRows.orderNumber(id)));
        }
    }

    private void describe(Call call, Parameters parameters) throws Refusal {
        final Args args = call.args();
        final boolean isBuy = oneOf(args, "side", "Buy", "Sell").equals("Buy");
        final boolean isLimit = oneOf(args, "orderType", "Limit", "Market").equals("Limit");
        final String timeInForce = oneOf(args, "timeInForce", "", "GTC", "IOC", "FOK", "PostOnly");
        final boolean isStop = args.find("triggerPrice") != null;
        final boolean isSpotMaker = isLimit && !isStop && call.isSpot() && timeInForce.equals("PostOnly");
        oneOf(args, "isLeverage", "", "0");
        parameters.put("symbol", call.listing().symbol());
        parameters.put("ids", "uuid");
        parameters.put("newClientOrderId", args.text("orderLinkId"));
        parameters.put("side", isBuy ? "BUY" : "SELL");
        if (isStop) {
            parameters.put(
                    "type",
                    (trigger(call, parameters) == isBuy ? "STOP_LOSS" : "TAKE_PROFIT") + (isLimit ? "_LIMIT" : ""));
        } else {
            parameters.put("type", isSpotMaker ? "LIMIT_MAKER" : isLimit ? "LIMIT" : "MARKET");
        }
        if (isLimit) {
            parameters.put("price", args.require("price"));
        }
        if (isLimit && !isSpotMaker) {
            parameters.put("timeInForce", timeInForce.isEmpty() ? "GTC" : timeInForce.replace("PostOnly", "GTX"));
        }
        final String unit = oneOf(args, "marketUnit", "", "baseCoin", "quoteCoin");
        final boolean isByValue = call.isSpot() && !isLimit && (unit.isEmpty() ? isBuy : unit.equals("quoteCoin"));
        parameters.put(isByValue ? "quoteOrderQty" : "quantity", args.require("qty"));
        if (!call.isSpot()) {
            switch (oneOf(args, "positionIdx", "", "0", "1", "2")) {
                case "1" -> parameters.put("positionSide", "LONG");
                case "2" -> parameters.put("positionSide", "SHORT");
                default ->
                    parameters.put(
                            "reduceOnly", Boolean.toString(args.isTrue("reduceOnly") || args.isTrue("closeOnTrigger")));
            }
        }
    }

    /** Returns whether the price must rise to the trigger. On spot, that follows from the last price. */
    private boolean trigger(Call call, Parameters parameters) throws Refusal {
        final String price = call.args().text("triggerPrice");
        oneOf(call.args(), "triggerBy", "", "LastPrice");
        parameters.put("triggerBy", "LastPrice");
        parameters.put("stopPrice", price);
        if (!call.isSpot()) {
            return oneOf(call.args(), "triggerDirection", "1", "2").equals("1");
        }
        oneOf(call.args(), "orderFilter", "StopOrder");
        final MarketTape.Print last = venue.tape(call.listing()).last();
        return OrderTerms.price(call.listing(), price)
                > (last == null ? venue.book(call.listing()).referenceTicks(OrderSide.SELL) : last.priceTicks());
    }

    private static String oneOf(Args args, String name, String... allowed) throws Refusal {
        if (!List.of(allowed).contains(args.text(name))) {
            throw BybitErrors.invalid(name);
        }
        return args.text(name);
    }
}
