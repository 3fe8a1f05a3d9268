package io.lockstep.venue.server;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.venue.exchange.account.Execution;
import io.lockstep.venue.exchange.account.FundingPayments;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderStatus;
import io.lockstep.venue.exchange.order.OrderType;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.order.Stop;
import io.lockstep.venue.exchange.service.Outcome;
import java.io.IOException;
import java.util.Arrays;

/** Binance spot's shapes. */
final class SpotJson implements MarketJson {
    static final SpotJson INSTANCE = new SpotJson();

    private static final int DECIMALS = 8;

    private SpotJson() {}

    @Override
    public Json.Body placed(Outcome.Placed placed) {
        final PaperOrder order = placed.order();
        return Json.object(json -> {
            json.writeStringField("symbol", order.listing().symbol());
            json.writeNumberField("orderId", order.orderId());
            json.writeNumberField("orderListId", order.listId());
            json.writeStringField("clientOrderId", order.clientOrderId());
            json.writeNumberField("transactTime", CommonJson.acceptedMs(order));
            if (placed.detail() == Outcome.Detail.ACK) {
                return;
            }
            terms(json, order);
            if (placed.detail() == Outcome.Detail.RESULT) {
                return;
            }
            json.writeArrayFieldStart("fills");
            for (final PaperTrade trade : placed.trades()) {
                fill(json, order.listing(), trade);
            }
            json.writeEndArray();
        });
    }

    private static void fill(JsonGenerator json, Listing listing, PaperTrade trade) throws IOException {
        json.writeStartObject();
        json.writeStringField("price", listing.price(trade.priceTicks()));
        json.writeStringField("qty", listing.quantity(trade.quantityLots()));
        json.writeStringField("commission", Decimals.money(trade.feeUnits()));
        json.writeStringField("commissionAsset", trade.feeAsset());
        json.writeNumberField("tradeId", trade.tradeId());
        json.writeEndObject();
    }

    private static void terms(JsonGenerator json, PaperOrder order) throws IOException {
        json.writeStringField("price", CommonJson.price(order));
        json.writeStringField("origQty", CommonJson.quantity(order));
        json.writeStringField("executedQty", CommonJson.filled(order));
        json.writeStringField("origQuoteOrderQty", quote(order));
        json.writeStringField("cummulativeQuoteQty", CommonJson.filledQuote(order));
        json.writeStringField("status", CommonJson.status(order));
        json.writeStringField("timeInForce", order.terms().timeInForce().name());
        json.writeStringField("type", order.terms().type().name());
        json.writeStringField("side", order.terms().side().name());
        json.writeNumberField("workingTime", workingMs(order));
        json.writeStringField("selfTradePreventionMode", order.text("selfTradePreventionMode", "NONE"));
        if (order.status() == OrderStatus.EXPIRED) {
            json.writeStringField("expiryReason", expiryReason(order));
        }
        for (final String name : new String[] {"strategyId", "strategyType"}) {
            if (!order.text(name, "").isEmpty()) {
                json.writeNumberField(name, Long.parseLong(order.text(name, "")));
            }
        }
        final Stop stop = order.terms().stop();
        if (stop != null) {
            json.writeStringField("stopPrice", order.listing().price(stop.ticks()));
            if (stop.trailingBips() > 0) {
                json.writeNumberField("trailingDelta", stop.trailingBips());
            }
        }
    }

    /** For how much money it was placed; zero where it named a quantity. */
    private static String quote(PaperOrder order) {
        return Decimals.money(Decimals.parseSigned(order.text("quoteOrderQty", "0"), Decimals.MONEY_EXPONENT));
    }

    /** In the venue's words. */
    private static String expiryReason(PaperOrder order) {
        return switch (order.expiryReason()) {
            case "IOC" -> "UNFILLED_IOC_QUANTITY_EXPIRED";
            case "FOK" -> "UNFILLED_FOK_ORDER_EXPIRED";
            case "NO_LIQUIDITY" -> "INSUFFICIENT_LIQUIDITY";
            case "RESTART" -> "EXCHANGE_CANCELED";
            default -> order.expiryReason();
        };
    }

    /** Since when it is on the book; -1 while it waits for a price. */
    private static long workingMs(PaperOrder order) {
        return order.isWorking() ? VenueTime.toMs(order.workingNs()) : -1;
    }

    @Override
    public Json.Body cancelled(Outcome.Cancelled cancelled) {
        final PaperOrder order = cancelled.order();
        return Json.object(json -> {
            json.writeStringField("symbol", order.listing().symbol());
            json.writeStringField("origClientOrderId", order.clientOrderId());
            json.writeNumberField("orderId", order.orderId());
            json.writeNumberField("orderListId", order.listId());
            json.writeStringField("clientOrderId", cancelled.cancelClientOrderId());
            json.writeNumberField("transactTime", CommonJson.updatedMs(order));
            terms(json, order);
        });
    }

    @Override
    public Json.Body cancelledAll(Outcome.CancelledAll all) {
        return CommonJson.array(all.orders().stream().map(this::result));
    }

    @Override
    public Json.Body done() {
        return Json.object(_ -> {});
    }

    static Json.Body amended(Outcome.Amended amended) {
        final PaperOrder order = amended.order();
        return Json.object(json -> {
            json.writeNumberField("transactTime", CommonJson.updatedMs(order));
            json.writeNumberField("executionId", amended.number());
            json.writeObjectFieldStart("amendedOrder");
            json.writeStringField("symbol", order.listing().symbol());
            json.writeNumberField("orderId", order.orderId());
            json.writeNumberField("orderListId", order.listId());
            json.writeStringField("origClientOrderId", amended.originalClientOrderId());
            json.writeStringField("clientOrderId", order.clientOrderId());
            json.writeStringField("price", CommonJson.price(order));
            json.writeStringField("qty", CommonJson.quantity(order));
            json.writeStringField("executedQty", CommonJson.filled(order));
            json.writeStringField("preventedQty", order.listing().quantity(0));
            json.writeStringField("quoteOrderQty", quote(order));
            json.writeStringField("cumulativeQuoteQty", CommonJson.filledQuote(order));
            json.writeStringField("status", CommonJson.status(order));
            json.writeStringField("timeInForce", order.terms().timeInForce().name());
            json.writeStringField("type", order.terms().type().name());
            json.writeStringField("side", order.terms().side().name());
            json.writeNumberField("workingTime", workingMs(order));
            json.writeStringField("selfTradePreventionMode", order.text("selfTradePreventionMode", "NONE"));
            json.writeEndObject();
        });
    }

    static Json.Body replaced(Outcome.Replaced replaced) {
        final VenueError error = replaced.error();
        if (error == null) {
            return Json.object(json -> results(json, replaced));
        }
        return Json.object(json -> {
            json.writeNumberField("code", error.code());
            json.writeStringField("msg", error.message());
            json.writeObjectFieldStart("data");
            results(json, replaced);
            json.writeEndObject();
        });
    }

    private static void results(JsonGenerator json, Outcome.Replaced replaced) throws IOException {
        final Outcome placed = replaced.placed();
        json.writeStringField("cancelResult", succeeded(replaced.cancelled()));
        json.writeStringField("newOrderResult", placed == null ? "NOT_ATTEMPTED" : succeeded(placed));
        json.writeFieldName("cancelResponse");
        INSTANCE.result(replaced.cancelled()).write(json);
        json.writeFieldName("newOrderResponse");
        if (placed == null) {
            json.writeNull();
        } else {
            INSTANCE.result(placed).write(json);
        }
    }

    private static String succeeded(Outcome outcome) {
        return outcome instanceof Outcome.Refused ? "FAILURE" : "SUCCESS";
    }

    @Override
    public Json.Body order(PaperOrder order) {
        return Json.object(json -> {
            json.writeStringField("symbol", order.listing().symbol());
            json.writeNumberField("orderId", order.orderId());
            json.writeNumberField("orderListId", order.listId());
            json.writeStringField("clientOrderId", order.clientOrderId());
            terms(json, order);
            if (order.terms().stop() == null) {
                json.writeStringField("stopPrice", order.listing().price(0));
            }
            json.writeStringField("icebergQty", order.listing().quantity(0));
            json.writeNumberField("time", CommonJson.acceptedMs(order));
            json.writeNumberField("updateTime", CommonJson.updatedMs(order));
            json.writeBooleanField("isWorking", order.isWorking());
        });
    }

    @Override
    public Json.Body trade(Listing listing, PaperTrade trade) {
        return Json.object(json -> {
            json.writeStringField("symbol", listing.symbol());
            json.writeNumberField("id", trade.tradeId());
            json.writeNumberField("orderId", trade.orderId());
            json.writeNumberField("orderListId", trade.orderListId());
            json.writeStringField("price", listing.price(trade.priceTicks()));
            json.writeStringField("qty", listing.quantity(trade.quantityLots()));
            json.writeStringField("quoteQty", Decimals.money(trade.quoteUnits()));
            json.writeStringField("commission", Decimals.money(trade.feeUnits()));
            json.writeStringField("commissionAsset", trade.feeAsset());
            json.writeNumberField("time", VenueTime.toMs(trade.timeNs()));
            json.writeBooleanField("isBuyer", trade.side() == OrderSide.BUY);
            json.writeBooleanField("isMaker", trade.isMaker());
            json.writeBooleanField("isBestMatch", true);
        });
    }

    @Override
    public Json.Body account(Outcome.Standing standing) {
        return SpotAccountJson.account(standing);
    }

    @Override
    public Json.Body commission(Outcome.Commission commission) {
        return SpotAccountJson.commission(commission);
    }

    @Override
    public Json.Body balances(Execution execution, PaperAccount account, FundingPayments funding) {
        return SpotAccountJson.balances(execution, account);
    }

    @Override
    public Json.Body event(Execution execution) {
        return Json.object(json -> executionReport(json, execution));
    }

    private static void executionReport(JsonGenerator json, Execution execution) throws IOException {
        final PaperOrder order = execution.order();
        final Listing listing = order.listing();
        final PaperTrade trade = execution.trade();
        final boolean isCancel = execution.kind() == Execution.Kind.CANCELED;
        final boolean isAmended = execution.kind() == Execution.Kind.REPLACED;
        final long timeMs = VenueTime.toMs(execution.timeNs());
        json.writeStringField("e", "executionReport");
        json.writeNumberField("E", timeMs);
        json.writeStringField("s", listing.symbol());
        json.writeStringField("c", isCancel ? execution.cancelClientOrderId() : order.clientOrderId());
        json.writeStringField("S", order.terms().side().name());
        json.writeStringField("o", order.terms().type().name());
        json.writeStringField("f", order.terms().timeInForce().name());
        json.writeStringField("q", CommonJson.quantity(order));
        json.writeStringField("p", CommonJson.price(order));
        final Stop stop = order.terms().stop();
        json.writeStringField("P", listing.price(stop == null ? 0 : stop.ticks()));
        if (stop != null && stop.trailingBips() > 0) {
            json.writeNumberField("d", stop.trailingBips());
        }
        json.writeStringField("F", listing.quantity(0));
        json.writeNumberField("g", order.listId());
        json.writeStringField("C", isCancel ? order.clientOrderId() : isAmended ? execution.cancelClientOrderId() : "");
        json.writeStringField("x", execution.kind().name());
        json.writeStringField("X", CommonJson.status(order));
        json.writeStringField("r", "NONE");
        json.writeNumberField("i", order.orderId());
        json.writeStringField("l", listing.quantity(trade == null ? 0 : trade.quantityLots()));
        json.writeStringField("z", CommonJson.filled(order));
        json.writeStringField("L", listing.price(trade == null ? 0 : trade.priceTicks()));
        json.writeStringField("n", Decimals.money(trade == null ? 0 : trade.feeUnits()));
        json.writeStringField("N", trade == null ? null : trade.feeAsset());
        json.writeNumberField("T", timeMs);
        json.writeNumberField("t", trade == null ? -1 : trade.tradeId());
        json.writeNumberField("I", execution.number());
        json.writeBooleanField("w", order.isWorking() && order.status().isOpen());
        json.writeBooleanField("m", trade != null && trade.isMaker());
        json.writeNumberField("O", CommonJson.acceptedMs(order));
        json.writeStringField("Z", CommonJson.filledQuote(order));
        json.writeStringField("Y", Decimals.money(trade == null ? 0 : trade.quoteUnits()));
        json.writeStringField("Q", quote(order));
        if (order.isWorking()) {
            json.writeNumberField("W", workingMs(order));
        }
        if (order.status() == OrderStatus.EXPIRED) {
            json.writeStringField("eR", expiryReason(order));
        }
        json.writeStringField("V", order.text("selfTradePreventionMode", "NONE"));
    }

    @Override
    public Json.Body symbol(Listing listing) {
        return Json.object(json -> {
            json.writeStringField("symbol", listing.symbol());
            json.writeStringField("status", listing.status());
            json.writeStringField("baseAsset", listing.rules().baseAsset());
            json.writeNumberField("baseAssetPrecision", DECIMALS);
            json.writeStringField("quoteAsset", listing.rules().quoteAsset());
            json.writeNumberField("quotePrecision", DECIMALS);
            json.writeNumberField("quoteAssetPrecision", DECIMALS);
            json.writeNumberField("baseCommissionPrecision", DECIMALS);
            json.writeNumberField("quoteCommissionPrecision", DECIMALS);
            CommonJson.strings(
                    json,
                    "orderTypes",
                    Arrays.stream(OrderType.values()).map(OrderType::name).toArray(String[]::new));
            json.writeBooleanField("icebergAllowed", false);
            json.writeBooleanField("ocoAllowed", true);
            json.writeBooleanField("otoAllowed", true);
            json.writeBooleanField("opoAllowed", false);
            json.writeBooleanField("quoteOrderQtyMarketAllowed", true);
            json.writeBooleanField("allowTrailingStop", true);
            json.writeBooleanField("cancelReplaceAllowed", true);
            json.writeBooleanField("amendAllowed", true);
            json.writeBooleanField("pegInstructionsAllowed", false);
            json.writeBooleanField("isSpotTradingAllowed", true);
            json.writeBooleanField("isMarginTradingAllowed", false);
            FiltersJson.write(json, listing);
            json.writeArrayFieldStart("permissions");
            json.writeEndArray();
            json.writeArrayFieldStart("permissionSets");
            json.writeStartArray();
            json.writeString("SPOT");
            json.writeEndArray();
            json.writeEndArray();
            json.writeStringField("defaultSelfTradePreventionMode", "NONE");
            CommonJson.strings(
                    json,
                    "allowedSelfTradePreventionModes",
                    "NONE",
                    "EXPIRE_TAKER",
                    "EXPIRE_MAKER",
                    "EXPIRE_BOTH",
                    "DECREMENT",
                    "TRANSFER");
        });
    }
}
