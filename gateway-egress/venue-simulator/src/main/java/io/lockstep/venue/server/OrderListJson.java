package io.lockstep.venue.server;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.venue.exchange.account.OrderList;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.service.Outcome;
import java.io.IOException;
import java.util.stream.Stream;

/** Binance spot's shapes of order lists. */
final class OrderListJson {
    private OrderListJson() {}

    static Json.Body placed(Outcome.ListPlaced placed) {
        return list(placed.list(), placed.orders().stream().map(SpotJson.INSTANCE::placed));
    }

    static Json.Body cancelled(Outcome.ListCancelled cancelled) {
        return list(cancelled.list(), cancelled.orders().stream().map(SpotJson.INSTANCE::cancelled));
    }

    private static Json.Body list(OrderList list, Stream<Json.Body> reports) {
        return Json.object(json -> {
            summary(json, list);
            json.writeFieldName("orderReports");
            CommonJson.array(reports).write(json);
        });
    }

    static Json.Body lists(Outcome.Lists lists) {
        return lists.isOne()
                ? summary(lists.lists().getFirst())
                : CommonJson.array(lists.lists().stream().map(OrderListJson::summary));
    }

    private static Json.Body summary(OrderList list) {
        return Json.object(json -> summary(json, list));
    }

    private static void summary(JsonGenerator json, OrderList list) throws IOException {
        json.writeNumberField("orderListId", list.listId());
        json.writeStringField("contingencyType", list.contingency());
        json.writeStringField("listStatusType", list.isOpen() ? "EXEC_STARTED" : "ALL_DONE");
        json.writeStringField("listOrderStatus", list.isOpen() ? "EXECUTING" : "ALL_DONE");
        json.writeStringField("listClientOrderId", list.clientOrderId());
        json.writeNumberField("transactionTime", VenueTime.toMs(list.updatedNs()));
        json.writeStringField("symbol", list.listing().symbol());
        json.writeArrayFieldStart("orders");
        for (final PaperOrder order : list.orders()) {
            json.writeStartObject();
            json.writeStringField("symbol", list.listing().symbol());
            json.writeNumberField("orderId", order.orderId());
            json.writeStringField("clientOrderId", order.clientOrderId());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** The event of a list that began, or ended. */
    static Json.Body event(OrderList list, long timeMs) {
        return Json.object(json -> {
            json.writeStringField("e", "listStatus");
            json.writeNumberField("E", timeMs);
            json.writeStringField("s", list.listing().symbol());
            json.writeNumberField("g", list.listId());
            json.writeStringField("c", list.contingency());
            json.writeStringField("l", list.isOpen() ? "EXEC_STARTED" : "ALL_DONE");
            json.writeStringField("L", list.isOpen() ? "EXECUTING" : "ALL_DONE");
            json.writeStringField("r", "NONE");
            json.writeStringField("C", list.clientOrderId());
            json.writeNumberField("T", VenueTime.toMs(list.updatedNs()));
            json.writeArrayFieldStart("O");
            for (final PaperOrder order : list.orders()) {
                json.writeStartObject();
                json.writeStringField("s", list.listing().symbol());
                json.writeNumberField("i", order.orderId());
                json.writeStringField("c", order.clientOrderId());
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }
}
