package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.DamagedFill;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.protocol.AddressLimits;
import io.lockstep.gatewayegress.venue.protocol.AssetNames;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget.Counted;
import io.lockstep.gatewayegress.venue.protocol.TimeQuestions;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** OKX's words. Quantities of derivatives are contracts, in our lots as on the wire. */
enum OkxDialect {
    SPOT,
    SWAP,
    FUTURES;

    private static final List<Map.Entry<String, String>> BLANK_FILL = List.of(
            Map.entry("ordId", "0"),
            Map.entry("clOrdId", ""),
            Map.entry("subType", "1"),
            Map.entry("side", "buy"),
            Map.entry("fillPx", DamagedFill.NO_AMOUNT),
            Map.entry("fillSz", DamagedFill.NO_AMOUNT),
            Map.entry("feeCcy", ""),
            Map.entry("fee", "0"),
            Map.entry("execType", "T"),
            Map.entry("fillTime", "0"),
            Map.entry("ts", "0"));
    private static final VenueOrder.TradedFields TRADED =
            new VenueOrder.TradedFields("accFillSz", "avgPx", false, "cTime", "uTime");

    /** An order is not there: never was, or was cancelled without a trade more than two hours ago. */
    static final int UNKNOWN_ORDER = -51603;

    /** There is no such instrument: never was, or it was delisted or delivered. */
    static final int UNLISTED = -51001;

    /**
     * Errors after which it is open whether something was done: time-outs, errors within the system, and a name that exists,
     * so that it was sent.
     */
    private static final Set<Long> UNKNOWN_OUTCOME =
            Set.of(50001L, 50004L, 50026L, 51016L, 51054L, 51065L, 51149L, 51412L, 63999L, 64007L);

    /** Too many requests, of ours or of all: nothing was done, and the next should wait. */
    private static final Set<Long> TOO_MANY = Set.of(50011L, 50013L, 50040L, 50061L, 60014L);

    /** Frozen, of another environment, wrong passphrase, address, key or signature, unknown, or without the permission. */
    static final Set<Integer> KEY_REJECTED = Set.of(-50100, -50101, -50105, -50110, -50111, -50113, -50119, -50120);

    static final TimeQuestions.Question TIME =
            new TimeQuestions.Question("/api/v5/public/time", "data.0.ts", OkxFields.TIME);

    private static final long NO_LIMIT = 1_000_000_000;
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int PER_INTERVAL = 60;

    static OkxDialect of(Venue venue) {
        return switch (venue) {
            case OKX_SPOT -> SPOT;
            case OKX_SWAP -> SWAP;
            case OKX_FUTURES -> FUTURES;
            default -> throw new IllegalArgumentException("not a venue of OKX: " + venue);
        };
    }

    /**
     * How much may be asked. The venue counts 60 in two seconds for each kind of request, and orders and cancels for each
     * instrument; here all cancels and queries count as one, and all orders. It counts each account by itself.
     *
     * @param areLimitsDocumented false for a paper venue, which has none
     */
    static RequestBudget budget(boolean areLimitsDocumented) {
        final long most = areLimitsDocumented ? PER_INTERVAL : NO_LIMIT;
        return new RequestBudget(new AddressLimits())
                .limit(Counted.WEIGHT, INTERVAL_NS, most)
                .limit(Counted.ORDERS, INTERVAL_NS, most);
    }

    static boolean isOutcomeUnknown(long code) {
        return UNKNOWN_OUTCOME.contains(code);
    }

    static boolean isTooMany(long code) {
        return TOO_MANY.contains(code);
    }

    /**
     * The arguments of an order, but for its instrument.
     *
     * @param tradeMode cash, cross or isolated
     */
    void describe(PlaceRequest request, VenueShard shard, String tradeMode, Map<String, String> args) {
        final boolean isMarket = request.type() == OrderType.MARKET;
        args.put("tdMode", tradeMode);
        args.put("side", request.side().name().toLowerCase(Locale.ROOT));
        if (shard.positionSide() != PositionSide.NET) {
            args.put("posSide", shard.positionSide().name().toLowerCase(Locale.ROOT));
        } else if (this != SPOT && request.reduceOnly()) {
            args.put("reduceOnly", "true"); // in hedging mode the side of the position says it
        }
        if (this == SPOT) {
            args.put("tradeQuoteCcy", shard.quoteAsset()); // mandatory in some regions
        }
        if (request.type() == OrderType.STOP_MARKET) {
            describeStop(request, shard, args);
            return;
        }
        args.put("ordType", isMarket ? "market" : orderType(request));
        args.put("sz", request.quantity(shard));
        if (!isMarket) {
            args.put("px", Decimals.plain(request.priceTicks(), shard.priceExponent()));
        } else if (this == SPOT) {
            args.put("tgtCcy", "base_ccy"); // else what is bought is counted in what is paid
            args.put("banAmend", "true"); // else the venue makes it as small as the account can pay
        }
    }

    /** On spot a trigger order locks nothing. An order price of -1 means at market. */
    private void describeStop(PlaceRequest request, VenueShard shard, Map<String, String> args) {
        args.put("ordType", this == SPOT ? "trigger" : "conditional");
        args.put("sz", request.quantity(shard));
        args.put(
                this == SPOT ? "triggerPx" : "slTriggerPx",
                Decimals.plain(request.priceTicks(), shard.priceExponent()));
        args.put(this == SPOT ? "orderPx" : "slOrdPx", "-1");
    }

    /** Appends members of a JSON object. Values are plain names and numbers, as text, or true: none of them needs escaping. */
    static void appendArguments(StringBuilder json, Map<String, String> args) {
        args.forEach((name, value) -> {
            final String quote = value.equals("true") ? "" : "\"";
            json.append(",\"")
                    .append(name)
                    .append("\":")
                    .append(quote)
                    .append(value)
                    .append(quote);
        });
    }

    private static String orderType(PlaceRequest request) {
        if (request.postOnly()) {
            return "post_only";
        }
        return switch (request.timeInForce()) {
            case IOC -> "ioc";
            case FOK -> "fok";
            default -> "limit";
        };
    }

    /** An order in the words of REST and of the stream. */
    static VenueOrder order(FlatJson json, String p) throws IOException {
        return new VenueOrder(
                OrderNames.ours(json.text(json.path(p, "clOrdId"))),
                json.number(json.path(p, "ordId")),
                status(json.text(json.path(p, "state"))),
                FillOrigin.ORDER,
                VenueNumbers.optional(json, json.path(p, "accFillSz")));
    }

    static VenueOrder queriedOrder(FlatJson json, String p) throws IOException {
        return order(json, p).withTraded(json, p, TRADED);
    }

    /** A request that the venue took: what becomes of it the stream tells. */
    static VenueOrder taken(FlatJson json, String p) throws IOException {
        return new VenueOrder(
                OrderNames.ours(json.text(json.path(p, "clOrdId"))),
                json.number(json.path(p, "ordId")),
                VenueOrder.Status.OPEN);
    }

    /** A fill in the words of REST. */
    static VenueTrade trade(FlatJson json, String p, VenueShard shard) throws IOException {
        final String time = json.has(p + "fillTime") ? "fillTime" : "ts";
        final FlatJson.Element<VenueTrade> fill = (row, _) -> trade(row, p, shard, "fee", "feeCcy", time);
        try {
            json.number(p + "billId"); // the list skips a row without it
            return fill.read(json, p).listedFor(shard, json.find(p + "posSide"));
        } catch (IOException e) {
            throw DamagedFill.salvage(e, json, p, shard, BLANK_FILL, fill);
        }
    }

    /** The last fill of an order, in the words of the stream. */
    static VenueTrade streamTrade(FlatJson json, String p, VenueShard shard) throws IOException {
        return trade(json, p, shard, "fillFee", "fillFeeCcy", "fillTime");
    }

    /**
     * An order without a name of its own, as people place them, goes by its number: nobody has to ask whose it is. A block trade
     * has no order; a forced close has a number below zero, and is of neither a maker nor a taker.
     */
    private static VenueTrade trade(FlatJson json, String p, VenueShard shard, String fee, String feeAsset, String time)
            throws IOException {
        final String feeText = json.text(p + fee); // negative if paid
        final long feeUnits = feeText.isEmpty()
                ? 0
                : VenueNumbers.feeUnits(VenueNumbers.decimal(feeText).negate(), json.optional(p + feeAsset), shard);
        final long tradeId = json.number(p + "tradeId");
        final FillOrigin origin = ForcedClose.origin(json.find(p + "subType"), tradeId);
        final String number = json.text(p + "ordId");
        final String name = json.text(p + "clOrdId");
        return new VenueTrade(
                name.isEmpty() ? number : OrderNames.ours(name),
                number.isEmpty() ? 0 : json.number(p + "ordId"),
                tradeId,
                side(json.text(p + "side")),
                origin == FillOrigin.ORDER
                        ? VenueNumbers.exact(json.text(p + "fillPx"), shard.priceExponent())
                        : VenueNumbers.calculatedPrice(json.text(p + "fillPx"), shard.priceExponent()),
                VenueNumbers.wholeLots(json.text(p + "fillSz"), shard.quantityExponent()),
                feeUnits,
                feeUnits == 0 ? "" : asset(json.text(p + feeAsset)),
                isMaker(json.text(p + "execType")),
                json.timeNs(p + time),
                origin,
                null,
                VenueNumbers.lotFraction(json.text(p + "fillSz"), shard.quantityExponent()));
    }

    private static VenueOrder.Status status(String state) throws IOException {
        return switch (state) {
            case "live", "partially_filled" -> VenueOrder.Status.OPEN;
            case "filled" -> VenueOrder.Status.FILLED;
            case "canceled", "mmp_canceled" -> VenueOrder.Status.CANCELLED;
            default -> throw new IOException("unknown order state " + state);
        };
    }

    private static Side side(String side) throws IOException {
        return switch (side) {
            case "buy" -> Side.BUY;
            case "sell" -> Side.SELL;
            default -> throw new IOException("unknown side " + side);
        };
    }

    private static boolean isMaker(String execType) throws IOException {
        return switch (execType) {
            case "M" -> true;
            case "T", "" -> false;
            default -> throw new IOException("the liquidity flag is neither maker nor taker: " + execType);
        };
    }

    static String asset(String asset) throws IOException {
        return AssetNames.checked(asset);
    }
}
