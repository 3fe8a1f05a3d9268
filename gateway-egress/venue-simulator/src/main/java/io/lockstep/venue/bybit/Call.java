package io.lockstep.venue.bybit;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.request.RequestSignature;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.Row;
import io.lockstep.venue.face.TradeFaults;
import io.lockstep.venue.server.Connection;
import java.util.List;
import java.util.Map;

/**
 * A request over REST or the trade socket, and where its response goes.
 *
 * @param headers by lower-case name
 * @param op empty over REST
 */
record Call(
        PaperVenue venue,
        Connection connection,
        String apiKey,
        RequestSignature proof,
        Map<String, String> headers,
        Args args,
        String op,
        String requestId)
        implements TradeFaults.Reply {
    static final String TIMESTAMP = "x-bapi-timestamp";
    static final String WINDOW = "x-bapi-recv-window";

    /** Computes a result from the account, when the request has reached the exchange. */
    interface Query {
        Row of(PaperAccount account) throws Refusal;
    }

    /** The signature covers timestamp, key, window, and the query or body as it was sent. */
    static Call overRest(
            PaperVenue venue, Connection connection, Map<String, String> headers, String signed, Args args) {
        final String apiKey = headers.getOrDefault("x-bapi-api-key", "");
        final String payload = headers.getOrDefault(TIMESTAMP, "") + apiKey + headers.getOrDefault(WINDOW, "") + signed;
        return new Call(
                venue,
                connection,
                apiKey,
                new RequestSignature(payload, headers.getOrDefault("x-bapi-sign", ""), false),
                headers,
                args,
                "",
                "");
    }

    boolean isSpot() {
        return args.text("category").equals("spot");
    }

    Caller caller() {
        return new Caller(connection.lane(), isSpot() ? Market.SPOT : Market.USDM, apiKey, proof);
    }

    /** New parameters with the request's receive window. */
    Parameters parameters() throws Refusal {
        final Parameters parameters = new Parameters();
        parameters.put("timestamp", headers.getOrDefault(TIMESTAMP, ""));
        parameters.put("recvWindow", headers.getOrDefault(WINDOW, "5000"));
        return parameters;
    }

    /** The listings that the request selects by category, and optionally by symbol or settlement coin. */
    List<Listing> listings() throws Refusal {
        final List<Listing> all = switch (args.require("category")) {
            case "spot", "linear" -> venue.listings().in(caller().market());
            case "inverse", "option" -> List.of();
            default -> throw BybitErrors.invalid("category");
        };
        final List<Listing> found = all.stream()
                .filter(each -> matches("symbol", each.symbol())
                        && matches("settleCoin", each.rules().terms().settleAsset()))
                .toList();
        if (found.isEmpty() && args.find("symbol") != null) {
            throw BybitErrors.invalid("symbol");
        }
        return found;
    }

    Listing listing() throws Refusal {
        args.require("symbol");
        return listings().getFirst();
    }

    /** Whether an optional filter is absent or has this value. */
    boolean matches(String filter, String value) {
        return args.find(filter) == null || args.text(filter).equals(value);
    }

    /** A result with a complete list. */
    Row list(List<? extends Json.Body> rows) {
        return new Row()
                .put("category", args.text("category"))
                .list("list", rows)
                .put("nextPageCursor", "");
    }

    void answer(Query query) throws Refusal {
        venue.unified()
                .ask(
                        caller(),
                        parameters(),
                        outcome -> respond(outcome, this),
                        account -> new Outcome.Told(query.of(account)));
    }

    /** Renders an outcome now, and returns its delivery. */
    Runnable respond(Outcome outcome, TradeFaults.Answer to) {
        final byte[] json = switch (outcome) {
            case Outcome.Refused refused -> failure(refused.error());
            case Outcome.Told told -> success(told.body());
            case Outcome.Placed placed -> success(OrderRows.ids(placed.order()));
            case Outcome.Found found -> success(OrderRows.ids(found.order()));
            case Outcome.Cancelled cancelled -> success(OrderRows.ids(cancelled.order()));
            default -> success(new Row());
        };
        return () -> to.send(Outcome.OK, json);
    }

    byte[] success(Json.Body result) {
        return envelope(0, "OK", result);
    }

    private byte[] failure(VenueError error) {
        final VenueError translated = BybitErrors.of(error, isSpot());
        return envelope(translated.code(), translated.message(), new Row());
    }

    private byte[] envelope(int code, String message, Json.Body result) {
        final Row row = requestId.isEmpty() ? new Row() : new Row().put("reqId", requestId);
        row.number("retCode", code).put("retMsg", message).object("retExtInfo", new Row());
        final long nowMs = venue.time().epochMs();
        return op.isEmpty()
                ? row.object("result", result).number("time", nowMs).bytes()
                : row.put("op", op)
                        .object("data", result)
                        .object("header", new Row().put("Timenow", nowMs))
                        .put("connId", "paper")
                        .bytes();
    }

    @Override
    public void refuse(VenueError error) {
        send(BybitErrors.of(error, isSpot()).httpStatus(), failure(error));
    }

    @Override
    public void send(int status, byte[] json) {
        if (op.isEmpty()) {
            connection.answer(status, json);
        } else {
            connection.sendText(json);
        }
    }
}
