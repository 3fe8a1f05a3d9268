package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.venue.TextIds;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.DamagedFill;
import io.lockstep.gatewayegress.venue.ParameterSink;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.protocol.AddressLimits;
import io.lockstep.gatewayegress.venue.protocol.AssetNames;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget.Counted;
import io.lockstep.gatewayegress.venue.protocol.TimeQuestions;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Where Binance's two venues differ: paths, words, and the letters of their events. */
enum BinanceDialect {
    SPOT("/ws-api/v3", "/api/v3", "myTrades"),
    USDM("/ws-fapi/v1", "/fapi/v1", "userTrades");

    private static final List<Map.Entry<String, String>> BLANK_FILL = List.of(
            Map.entry("orderId", "0"),
            Map.entry("isBuyer", "true"),
            Map.entry("buyer", "true"),
            Map.entry("price", DamagedFill.NO_AMOUNT),
            Map.entry("qty", DamagedFill.NO_AMOUNT),
            Map.entry("commissionAsset", ""),
            Map.entry("commission", "0"),
            Map.entry("isMaker", "false"),
            Map.entry("maker", "false"),
            Map.entry("time", "0"));
    private static final VenueOrder.TradedFields SPOT_TRADED =
            new VenueOrder.TradedFields("executedQty", "cummulativeQuoteQty", true, "time", "updateTime");
    private static final VenueOrder.TradedFields USDM_TRADED =
            new VenueOrder.TradedFields("executedQty", "avgPrice", false, "time", "updateTime");

    /** Errors after which it is open whether something was done. The two of a duplicate id: it exists, so it was sent. */
    private static final Set<Long> UNKNOWN_OUTCOME = Set.of(-1000L, -1001L, -1006L, -1007L, -4116L);

    /** Errors of USD-M that come with a server's status, and after which it is certain that nothing was done. */
    private static final Set<String> REFUSED_BY_USDM =
            Set.of("Service Unavailable", "Internal error; unable to process your request", "Request throttled");

    private static final long OVERLOADED = -1008;

    /** In the numbers of what is not funding, to keep them apart from its numbers. */
    static final long TRANSFER = VenueTransfer.STREAMED;

    private static final int FEE_EXPONENT = -8;
    private static final long NO_LIMIT = 1_000_000_000;

    private final String webSocketPath;
    private final String restPath;
    private final String tradesPath;

    BinanceDialect(String webSocketPath, String restPath, String tradesPath) {
        this.webSocketPath = webSocketPath;
        this.restPath = restPath;
        this.tradesPath = tradesPath;
    }

    /**
     * How much may be asked.
     *
     * @param areLimitsDocumented whether the documents' limits hold until the venue tells its own; a paper venue has none
     *     that it does not tell
     */
    RequestBudget budget(boolean areLimitsDocumented, AddressLimits address) {
        final boolean isSpot = this == SPOT;
        final LongUnaryOperator most = documented -> areLimitsDocumented ? documented : NO_LIMIT;
        return new RequestBudget(address)
                .limit(Counted.WEIGHT, TimeUnit.MINUTES.toNanos(1), most.applyAsLong(isSpot ? 6_000 : 2_400))
                .limit(Counted.ORDERS, TimeUnit.SECONDS.toNanos(10), most.applyAsLong(isSpot ? 50 : 300))
                .limit(
                        Counted.ORDERS,
                        isSpot ? TimeUnit.DAYS.toNanos(1) : TimeUnit.MINUTES.toNanos(1),
                        most.applyAsLong(isSpot ? 160_000 : 1_200));
    }

    static BinanceDialect of(Venue venue) {
        return venue == Venue.BINANCE_SPOT ? SPOT : USDM;
    }

    String webSocketPath() {
        return webSocketPath;
    }

    String restPath() {
        return restPath;
    }

    String tradesPath() {
        return tradesPath;
    }

    /** Of an order, for the address it comes from: USD-M counts orders only. */
    int placeWeight() {
        return this == SPOT ? 1 : 0;
    }

    int queryWeight() {
        return this == SPOT ? 4 : 1;
    }

    TimeQuestions.Question timeQuestion() {
        return new TimeQuestions.Question(restPath + "/time", "serverTime", BinanceFields.TIME);
    }

    /** Where the venue tells its limits: of spot's rules, which are ten megabytes, those of one symbol are enough. */
    String limitsPath(String symbol) {
        return restPath + "/exchangeInfo" + (this == SPOT ? "?symbol=" + symbol : "");
    }

    int limitsWeight() {
        return this == SPOT ? 20 : 1;
    }

    /**
     * Whether an error leaves it open what happened. Of spot's servers' errors each does; of USD-M's the documents say which do
     * not.
     */
    boolean isOutcomeUnknown(long status, long code, String message) {
        if (this == USDM && (code == OVERLOADED || REFUSED_BY_USDM.stream().anyMatch(message::startsWith))) {
            return false;
        }
        return status >= 500
                || status < 400
                || status == 408
                || UNKNOWN_OUTCOME.contains(code)
                || message.contains("Duplicate order");
    }

    void describe(PlaceRequest request, VenueShard shard, ParameterSink params) {
        final boolean isMarket = request.type() == OrderType.MARKET;
        if (this == SPOT) {
            params.put("newOrderRespType", "RESULT"); // else a post-only order's answer has no status
        }
        params.put("side", request.side().name());
        if (shard.positionSide() != PositionSide.NET) {
            params.put("positionSide", shard.positionSide().name());
        } else if (this == USDM && request.reduceOnly()) {
            params.put("reduceOnly", "true"); // in hedging mode the side of the position says it
        }
        if (request.lotFraction() == 0) {
            params.putDecimal("quantity", request.quantityLots(), shard.quantityExponent());
        } else {
            params.put("quantity", request.quantity(shard));
        }
        if (isMarket) {
            params.put("type", "MARKET");
            return;
        }
        if (request.type() == OrderType.STOP_MARKET) {
            describeStop(request, shard, params);
            return;
        }
        params.putDecimal("price", request.priceTicks(), shard.priceExponent());
        if (this == SPOT && request.postOnly()) {
            params.put("type", "LIMIT_MAKER");
            return;
        }
        params.put("type", "LIMIT");
        params.put(
                "timeInForce",
                request.postOnly() ? "GTX" : request.timeInForce().name());
    }

    /** It omits priceProtect, which can suppress the trigger. */
    private void describeStop(PlaceRequest request, VenueShard shard, ParameterSink params) {
        params.put("type", this == SPOT ? "STOP_LOSS" : "STOP_MARKET");
        params.putDecimal(this == SPOT ? "stopPrice" : "triggerPrice", request.priceTicks(), shard.priceExponent());
        if (this == USDM) {
            params.put("algoType", "CONDITIONAL");
            params.put("workingType", "CONTRACT_PRICE");
        }
    }

    /** Whether an attempt uses the endpoints of conditional orders. A spot stop is an ordinary order. */
    boolean isAlgo(AttemptId id) {
        return this == USDM && id.isStop();
    }

    /** An order in the words of REST and of the answers over web socket. */
    static VenueOrder order(FlatJson json, String prefix) throws IOException {
        final String name = json.text(json.path(prefix, "clientOrderId"));
        return new VenueOrder(
                name,
                json.number(json.path(prefix, "orderId")),
                status(json.text(json.path(prefix, "status"))),
                origin(name),
                VenueNumbers.optional(json, json.path(prefix, "executedQty")));
    }

    static VenueOrder queriedOrder(FlatJson json, String p) throws IOException {
        return order(json, p).withTraded(json, p, json.has(json.path(p, "avgPrice")) ? USDM_TRADED : SPOT_TRADED);
    }

    static VenueOrder openOrder(FlatJson json) throws IOException {
        return order(json, "")
                .withStop(
                        json.optional("side"),
                        VenueNumbers.optional(json, "origQty"),
                        VenueNumbers.optional(json, "stopPrice"));
    }

    /** The venue's own orders have names that nobody else can give. */
    private static FillOrigin origin(String name) {
        if (name.startsWith("autoclose-")) {
            return FillOrigin.LIQUIDATION;
        } else if (name.startsWith("adl_autoclose")) {
            return FillOrigin.DELEVERAGING;
        }
        return name.startsWith("settlement_autoclose-") || name.startsWith("delivery_autoclose-")
                ? FillOrigin.SETTLEMENT
                : FillOrigin.ORDER;
    }

    /** A trade in the words of REST: without the order's own name. */
    VenueTrade trade(FlatJson json, VenueShard shard) throws IOException {
        try {
            return intactTrade(json, shard).listedFor(shard, json.find("positionSide"));
        } catch (IOException e) {
            throw DamagedFill.salvage(e, json, "", shard, BLANK_FILL, (row, _) -> intactTrade(row, shard));
        }
    }

    private VenueTrade intactTrade(FlatJson json, VenueShard shard) throws IOException {
        final boolean isBuyer = json.flag(this == SPOT ? "isBuyer" : "buyer");
        final boolean isMaker = json.flag(this == SPOT ? "isMaker" : "maker");
        final long feeUnits = units(json.text("commission"));
        return new VenueTrade(
                "",
                json.number("orderId"),
                json.number("id"),
                isBuyer ? Side.BUY : Side.SELL,
                ticks(json.text("price"), shard),
                lots(json.text("qty"), shard),
                feeUnits,
                feeUnits == 0 ? asset(json.find("commissionAsset")) : AssetNames.checked(json.text("commissionAsset")),
                isMaker,
                json.timeNs("time"),
                FillOrigin.ORDER,
                null,
                VenueNumbers.lotFraction(json.text("qty"), shard.quantityExponent()));
    }

    /** A trade in the letters of the stream's events. */
    static VenueTrade streamTrade(FlatJson json, String p, VenueShard shard) throws IOException {
        final String name = json.text(json.path(p, "c"));
        final String quantity = json.text(json.path(p, "l"));
        return new VenueTrade(
                name,
                json.number(json.path(p, "i")),
                json.number(json.path(p, "t")),
                side(json.text(json.path(p, "S"))),
                ticks(json.text(json.path(p, "L")), shard),
                lots(quantity, shard),
                fee(json.find(json.path(p, "n"))),
                asset(json.find(json.path(p, "N"))),
                json.flag(json.path(p, "m")),
                json.timeNs(json.path(p, "T")),
                origin(name),
                null,
                VenueNumbers.lotFraction(quantity, shard.quantityExponent()));
    }

    /** An order in the letters of the stream's events. Spot tells a cancelled order's own name in another letter. */
    static VenueOrder streamOrder(FlatJson json, String p) throws IOException {
        final String original = json.find(json.path(p, "C"));
        final boolean isCancel =
                json.text(json.path(p, "x")).equals("CANCELED") && original != null && !original.isEmpty();
        final String name = isCancel && original != null ? original : json.text(json.path(p, "c"));
        return new VenueOrder(
                name,
                json.number(json.path(p, "i")),
                status(json.text(json.path(p, "X"))),
                origin(name),
                Objects.requireNonNullElse(json.find(json.path(p, "z")), ""));
    }

    /**
     * Spot's {@code balanceUpdate} has no id, so events with the same millisecond, asset and amount count as one. The
     * engine drops a transfer whose id it knows, so the id is a digest: in a weighted sum, time and amount can cancel.
     */
    static VenueTransfer balanceUpdate(FlatJson json, String p) throws IOException {
        final String asset = asset(json.text(p + "a"));
        final long timeNs = json.timeNs(p + "T");
        final long units = units(json.text(p + "d"));
        return new VenueTransfer(asset, TextIds.number(timeNs + " " + asset + " " + units) | TRANSFER, units, timeNs);
    }

    /** What is counted down, in nanoseconds. */
    static long countdownNs(List<FlatJson> documents) throws IOException {
        return FlatJson.only(documents).timeNs("countdownTime");
    }

    private static VenueOrder.Status status(String status) throws IOException {
        return switch (status) {
            case "NEW", "PENDING_NEW", "PENDING_CANCEL", "PARTIALLY_FILLED", "NEW_INSURANCE", "NEW_ADL" ->
                VenueOrder.Status.OPEN;
            case "FILLED" -> VenueOrder.Status.FILLED;
            case "CANCELED" -> VenueOrder.Status.CANCELLED;
            case "REJECTED" -> VenueOrder.Status.REJECTED;
            case "EXPIRED", "EXPIRED_IN_MATCH" -> VenueOrder.Status.EXPIRED;
            default -> throw new IOException("unknown order status " + status);
        };
    }

    private static Side side(String side) throws IOException {
        return switch (side) {
            case "BUY" -> Side.BUY;
            case "SELL" -> Side.SELL;
            default -> throw new IOException("unknown side " + side);
        };
    }

    private static long ticks(String price, VenueShard shard) throws IOException {
        return VenueNumbers.exact(price, shard.priceExponent());
    }

    private static long lots(String quantity, VenueShard shard) throws IOException {
        return VenueNumbers.wholeLots(quantity, shard.quantityExponent());
    }

    /** A fee in another asset than the quote asset is counted as none here; the ledger will take it as it is. */
    private static long fee(@Nullable String fee) throws IOException {
        return fee == null ? 0 : units(fee);
    }

    /** A trade without a fee names no asset. What the log has no room for cannot be booked. */
    static String asset(@Nullable String asset) throws IOException {
        return asset == null || asset.isEmpty() ? "" : AssetNames.checked(asset);
    }

    /** An amount of an asset, in 10^-8 of it. */
    static long units(String amount) throws IOException {
        return valid(Decimals.parse(amount, FEE_EXPONENT), amount);
    }

    private static long valid(long parsed, String text) throws IOException {
        if (parsed == Decimals.INVALID) {
            throw new IOException("invalid number for this instrument: " + text);
        }
        return parsed;
    }
}
