package io.lockstep.venue.server;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.order.AlgoOrder;
import io.lockstep.venue.exchange.service.Outcome;
import java.io.IOException;

/** Binance USD-M's shapes of conditional orders. */
final class AlgoJson {
    private static final int OK = 200;

    private AlgoJson() {}

    static Json.Body orders(Outcome.Algos algos) {
        return algos.isOne()
                ? order(algos.orders().getFirst())
                : CommonJson.array(algos.orders().stream().map(AlgoJson::order));
    }

    private static Json.Body order(AlgoOrder order) {
        return Json.object(json -> {
            json.writeNumberField("algoId", order.algoId());
            json.writeStringField("clientAlgoId", order.clientAlgoId());
            json.writeStringField("algoType", "CONDITIONAL");
            json.writeStringField("orderType", order.type());
            json.writeStringField("symbol", order.listing().symbol());
            json.writeStringField("side", order.stop().side().name());
            json.writeStringField("positionSide", order.text("positionSide", "BOTH"));
            json.writeStringField("timeInForce", order.text("timeInForce", "GTC"));
            json.writeStringField("quantity", order.text("quantity", "0"));
            json.writeStringField("algoStatus", order.status().name());
            json.writeStringField("actualOrderId", actualOrderId(order));
            json.writeStringField("triggerPrice", triggerPrice(order));
            json.writeStringField("price", order.text("price", "0"));
            json.writeStringField("icebergQuantity", "null");
            json.writeStringField("selfTradePreventionMode", order.text("selfTradePreventionMode", "NONE"));
            json.writeStringField("workingType", order.isByMark() ? "MARK_PRICE" : "CONTRACT_PRICE");
            json.writeStringField("priceMatch", order.text("priceMatch", "NONE"));
            json.writeBooleanField("closePosition", order.parameters().isTrue("closePosition"));
            json.writeBooleanField("priceProtect", order.parameters().isTrue("priceProtect"));
            json.writeBooleanField("reduceOnly", order.parameters().isTrue("reduceOnly"));
            json.writeStringField("activatePrice", order.text("activatePrice", ""));
            json.writeStringField("callbackRate", order.text("callbackRate", ""));
            json.writeNumberField("createTime", order.createdMs());
            json.writeNumberField("updateTime", order.updatedMs());
            json.writeNumberField("triggerTime", order.orderId() == 0 ? 0 : order.updatedMs());
            json.writeNumberField("goodTillDate", 0);
        });
    }

    /** A trailing one has none. */
    private static String triggerPrice(AlgoOrder order) {
        return order.listing()
                .price(order.stop().trailingBips() > 0 ? 0 : order.stop().ticks());
    }

    private static String actualOrderId(AlgoOrder order) {
        return order.orderId() == 0 ? "" : Long.toString(order.orderId());
    }

    static Json.Body cancelled(Outcome.AlgoCancelled cancelled) {
        final AlgoOrder order = cancelled.order();
        return Json.object(json -> {
            if (order == null) {
                json.writeNumberField("code", OK);
                json.writeStringField("msg", "The operation of cancel all open order is done.");
                return;
            }
            json.writeNumberField("algoId", order.algoId());
            json.writeStringField("clientAlgoId", order.clientAlgoId());
            json.writeStringField("code", Integer.toString(OK));
            json.writeStringField("msg", "success");
        });
    }

    static Json.Body event(AlgoOrder order) {
        return Json.object(json -> {
            json.writeStringField("e", "ALGO_UPDATE");
            json.writeNumberField("T", order.updatedMs());
            json.writeNumberField("E", order.updatedMs());
            json.writeObjectFieldStart("o");
            update(json, order);
            json.writeEndObject();
        });
    }

    private static void update(JsonGenerator json, AlgoOrder order) throws IOException {
        json.writeStringField("caid", order.clientAlgoId());
        json.writeNumberField("aid", order.algoId());
        json.writeStringField("at", "CONDITIONAL");
        json.writeStringField("o", order.type());
        json.writeStringField("s", order.listing().symbol());
        json.writeStringField("S", order.stop().side().name());
        json.writeStringField("ps", order.text("positionSide", "BOTH"));
        json.writeStringField("f", order.text("timeInForce", "GTC"));
        json.writeStringField("q", order.text("quantity", "0"));
        json.writeStringField("X", order.status().name());
        json.writeStringField("ai", actualOrderId(order));
        json.writeStringField("tp", triggerPrice(order));
        json.writeStringField("p", order.text("price", "0"));
        json.writeStringField("V", order.text("selfTradePreventionMode", "NONE"));
        json.writeStringField("wt", order.isByMark() ? "MARK_PRICE" : "CONTRACT_PRICE");
        json.writeStringField("pm", order.text("priceMatch", "NONE"));
        json.writeBooleanField("cp", order.parameters().isTrue("closePosition"));
        json.writeBooleanField("pP", order.parameters().isTrue("priceProtect"));
        json.writeBooleanField("R", order.parameters().isTrue("reduceOnly"));
        json.writeNumberField("tt", order.orderId() == 0 ? 0 : order.updatedMs());
        json.writeNumberField("gtd", 0);
    }
}
