package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.venue.TextIds;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.protocol.EndReasons;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.RequestText;
import io.lockstep.gatewayegress.venue.protocol.TextFormat;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Map;

/** The orders of one of Bybit's categories. Names and values in requests are plain text that needs no escaping. */
enum BybitDialect {
    SPOT("spot", 20),
    LINEAR("linear", 10);

    private static final TextFormat ID = new TextFormat("[!-~]{1,64}");

    final String category;

    /** The limit of new orders, and separately of cancels. */
    final int ordersPerSecond;

    BybitDialect(String category, int ordersPerSecond) {
        this.category = category;
        this.ordersPerSecond = ordersPerSecond;
    }

    static BybitDialect of(Venue venue) {
        return switch (venue) {
            case BYBIT_SPOT -> SPOT;
            case BYBIT_LINEAR -> LINEAR;
            default -> throw new IllegalArgumentException("not a venue of Bybit: " + venue);
        };
    }

    /** The query parameters that select a shard's symbol. */
    String about(VenueShard shard) {
        return about(shard.symbol());
    }

    String about(String symbol) {
        return "category=" + category + "&" + RequestText.query(Map.of("symbol", symbol));
    }

    /** The JSON members that identify an attempt. */
    StringBuilder identify(AttemptId id, int cell, VenueShard shard) {
        final StringBuilder json = new StringBuilder(256)
                .append("\"category\":\"")
                .append(category)
                .append('"');
        put(json, "symbol", shard.symbol());
        put(json, "orderLinkId", id.clientOrderId(cell));
        if (this == SPOT && id.isStop()) {
            put(json, "orderFilter", "StopOrder"); // unlike tpslOrder, it locks no coins
        }
        return json;
    }

    /** The JSON members of a new order. */
    StringBuilder describe(PlaceRequest request, int cell, VenueShard shard) {
        final StringBuilder json = identify(request.id(), cell, shard);
        final boolean isBuy = request.side() == Side.BUY;
        final boolean isLimit = request.type() == OrderType.LIMIT;
        final String price = Decimals.plain(request.priceTicks(), shard.priceExponent());
        put(json, "side", isBuy ? "Buy" : "Sell");
        put(json, "orderType", isLimit ? "Limit" : "Market");
        put(json, "qty", request.quantity(shard));
        if (isLimit) {
            put(json, "price", price);
            put(json, "timeInForce", timeInForce(request));
        } else if (this == SPOT) {
            put(json, "marketUnit", "baseCoin");
        }
        if (request.id().isStop()) {
            put(json, "triggerPrice", price);
        }
        if (this == LINEAR) {
            json.append(",\"positionIdx\":").append(positionIndex(shard));
            final boolean closesSide = shard.positionSide() == (isBuy ? PositionSide.SHORT : PositionSide.LONG);
            json.append(",\"reduceOnly\":").append(request.reduceOnly() || closesSide);
            if (request.id().isStop()) {
                put(json, "triggerBy", "LastPrice");
                json.append(",\"closeOnTrigger\":true,\"triggerDirection\":").append(isBuy ? 1 : 2);
            }
        }
        return json;
    }

    static int positionIndex(VenueShard shard) {
        return switch (shard.positionSide()) {
            case LONG -> 1;
            case SHORT -> 2;
            default -> 0;
        };
    }

    private static String timeInForce(PlaceRequest request) {
        return request.postOnly()
                ? "PostOnly"
                : switch (request.timeInForce()) {
                    case IOC -> "IOC";
                    case FOK -> "FOK";
                    default -> "GTC";
                };
    }

    private static void put(StringBuilder json, String name, String value) {
        json.append(",\"").append(name).append("\":\"").append(value).append('"');
    }

    static VenueOrder order(FlatJson json, String p) throws IOException {
        EndReasons.log(json.text(json.path(p, "orderLinkId")), json, p, "rejectReason", "cancelType");
        return new VenueOrder(
                json.text(json.path(p, "orderLinkId")),
                TextIds.number(id(json, json.path(p, "orderId"))),
                status(json.text(json.path(p, "orderStatus"))),
                FillOrigin.ORDER,
                VenueNumbers.optional(json, json.path(p, "cumExecQty")));
    }

    static VenueOrder openOrder(FlatJson json, String p) throws IOException {
        return order(json, p)
                .withStop(
                        json.optional(p + "side"),
                        VenueNumbers.optional(json, p + "qty"),
                        VenueNumbers.optional(json, p + "triggerPrice"));
    }

    /** A response only acknowledges a request; its outcome arrives as an event. */
    static VenueOrder acknowledged(FlatJson json) throws IOException {
        return new VenueOrder(
                json.text("data.orderLinkId"), TextIds.number(id(json, "data.orderId")), VenueOrder.Status.OPEN);
    }

    static String id(FlatJson json, String path) throws IOException {
        if (!ID.matches(json.text(path))) {
            throw new IOException(path + " is not an id: " + json.text(path));
        }
        return withDigit(json.text(path));
    }

    /** A row would be booked again under a garbled id. */
    static String withDigit(String id) throws IOException {
        if (id.chars().noneMatch(Character::isDigit)) {
            throw new IOException("invalid id " + id);
        }
        return id;
    }

    /** An amount that Bybit leaves empty if it is zero or does not apply. */
    static BigDecimal amount(FlatJson json, String path) throws IOException {
        return json.optional(path).isEmpty() ? BigDecimal.ZERO : VenueNumbers.decimal(json.text(path));
    }

    private static VenueOrder.Status status(String status) throws IOException {
        return switch (status) {
            case "Created", "New", "PartiallyFilled", "Untriggered", "Triggered" -> VenueOrder.Status.OPEN;
            case "Filled" -> VenueOrder.Status.FILLED;
            case "Cancelled", "PartiallyFilledCanceled", "Deactivated" -> VenueOrder.Status.CANCELLED;
            case "Rejected" -> VenueOrder.Status.EXPIRED; // it was acknowledged before, and may have fills
            default -> throw new IOException("unknown order status " + status);
        };
    }
}
