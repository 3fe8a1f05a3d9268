package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.ListedOrder;
import io.lockstep.gatewayegress.venue.PastOrder;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.protocol.ConditionalOrder;
import io.lockstep.gatewayegress.venue.protocol.EndReasons;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** OKX's algo orders, over REST. Their events would need a third socket, so a stop is queried whenever it may have changed. */
final class OkxStops {
    /** The types of stops, grouped as OKX can list them. */
    static final List<String> TYPES = List.of("conditional,oco", "trigger", "move_order_stop");

    /** The history lists one state at a time. */
    static final List<String> END_STATES = List.of("effective", "canceled", "order_failed");

    private static final String TRADE = "/api/v5/trade/";

    private final OkxRest rest;
    private final OkxRequests requests;
    private final int cell;

    OkxStops(OkxRest rest, OkxRequests requests, int cell) {
        this.rest = rest;
        this.requests = requests;
        this.cell = cell;
    }

    void place(
            PlaceRequest request, VenueShard shard, Map<String, String> terms, Consumer<VenueAnswer<VenueOrder>> then) {
        rest.post(
                requests.add(rest.nowNs(), then),
                request.deadlineNs(),
                TRADE + "order-algo",
                body(request.id(), shard, terms));
    }

    void cancel(AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        rest.post(
                requests.add(rest.nowNs(), then),
                Long.MAX_VALUE,
                TRADE + "cancel-algos",
                "[" + body(id, shard, Map.of()) + "]");
    }

    private String body(AttemptId id, VenueShard shard, Map<String, String> terms) {
        final StringBuilder json = new StringBuilder("{\"instId\":\"" + shard.symbol() + "\"");
        OkxDialect.appendArguments(json, Map.of("algoClOrdId", OrderNames.atVenue(id, cell)));
        OkxDialect.appendArguments(json, terms);
        return json.append('}').toString();
    }

    void query(long nowNs, AttemptId id, Consumer<VenueAnswer<ConditionalOrder>> then) {
        rest.get(
                nowNs,
                TRADE + "order-algo",
                1,
                Map.of("algoClOrdId", OrderNames.atVenue(id, cell)),
                null,
                then,
                body -> read(body, "data.0."));
    }

    static ListedOrder pending(FlatJson json, String p) throws IOException {
        return new ListedOrder(json.text(p + "instId"), withTerms(open(json, p), json, p));
    }

    static PastOrder past(FlatJson json, String p) throws IOException {
        return new PastOrder(withTerms(read(json, p).stop(), json, p), json.number(p + "cTime"));
    }

    private static VenueOrder withTerms(VenueOrder stop, FlatJson json, String p) throws IOException {
        final String trigger = json.optional(p + "triggerPx").isEmpty() ? "slTriggerPx" : "triggerPx";
        return stop.withStop(
                json.optional(p + "side"),
                VenueNumbers.optional(json, p + "sz"),
                VenueNumbers.optional(json, p + trigger));
    }

    /** An algo order that OKX has accepted, or lists as pending. */
    static VenueOrder open(FlatJson json, String p) throws IOException {
        return order(json, p, VenueOrder.Status.OPEN);
    }

    private static VenueOrder order(FlatJson json, String p, VenueOrder.Status status) throws IOException {
        return new VenueOrder(OrderNames.ours(json.optional(p + "algoClOrdId")), json.number(p + "algoId"), status);
    }

    static ConditionalOrder read(FlatJson json, String p) throws IOException {
        final String state = json.text(p + "state");
        final VenueOrder.Status status = switch (state) {
            case "live", "pause", "effective", "partially_effective" -> VenueOrder.Status.OPEN;
            case "canceled" -> VenueOrder.Status.CANCELLED;
            case "order_failed", "partially_failed" -> VenueOrder.Status.REJECTED;
            default -> throw new IOException("unknown state of an algo order: " + state);
        };
        EndReasons.log(order(json, p, status).clientOrderId(), json, p, "failCode");
        final List<Long> orderIds = new ArrayList<>();
        for (int i = 0; i < json.size(p + "ordIdList"); i++) {
            orderIds.add(json.number(p + "ordIdList." + i));
        }
        return new ConditionalOrder(order(json, p, status), orderIds);
    }
}
