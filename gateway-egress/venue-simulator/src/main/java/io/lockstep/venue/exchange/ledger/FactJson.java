package io.lockstep.venue.exchange.ledger;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.listing.Market;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A fact as a JSON object on one line, and back. {@link VenueLedger} documents the fields. */
final class FactJson {
    private FactJson() {}

    /** @param number of the line, from 1 */
    static byte[] write(long number, Fact fact) {
        return Json.bytes(json -> {
            json.writeStartObject();
            json.writeNumberField("n", number);
            json.writeNumberField("timeNs", fact.timeNs());
            json.writeStringField("fact", name(fact));
            json.writeNumberField("orderId", fact.orderId());
            writeFields(json, fact);
            json.writeEndObject();
            json.writeRaw('\n');
        });
    }

    private static String name(Fact fact) {
        return switch (fact) {
            case Fact.Received _ -> "order";
            case Fact.Accepted _ -> "accepted";
            case Fact.Listed _ -> "list";
            case Fact.Released _ -> "released";
            case Fact.Waiting _ -> "conditional";
            case Fact.Waited _ -> "conditional-end";
            case Fact.Triggered _ -> "triggered";
            case Fact.Rejected _ -> "rejected";
            case Fact.Filled _ -> "fill";
            case Fact.Amended _ -> "amended";
            case Fact.Cancelled _ -> "cancelled";
            case Fact.Expired _ -> "expired";
            case Fact.Insured _ -> "insured";
            case Fact.Funded _ -> "funding";
            case Fact.Margined _ -> "margin";
            case Fact.Transferred _ -> "transfer";
        };
    }

    private static void writeFields(JsonGenerator json, Fact fact) throws IOException {
        switch (fact) {
            case Fact.Received order -> writeOrder(json, order);
            case Fact.Accepted accepted -> {
                if (!accepted.quantity().isEmpty()) {
                    json.writeStringField("price", accepted.price());
                    json.writeStringField("quantity", accepted.quantity());
                }
            }
            case Fact.Listed list -> {
                json.writeNumberField("listId", list.listId());
                json.writeStringField("account", list.account());
                json.writeStringField("symbol", list.symbol());
                json.writeStringField("contingency", list.contingency());
                json.writeStringField("clientOrderId", list.clientOrderId());
                json.writeStringField(
                        "orderIds",
                        String.join(
                                ",",
                                list.orderIds().stream().map(String::valueOf).toList()));
            }
            case Fact.Released _, Fact.Triggered _ -> {}
            case Fact.Waiting waiting -> {
                json.writeNumberField("algoId", waiting.algoId());
                json.writeStringField("account", waiting.account());
                json.writeStringField("clientAlgoId", waiting.clientAlgoId());
                writeWords(json, waiting.words());
            }
            case Fact.Waited waited -> {
                json.writeNumberField("algoId", waited.algoId());
                json.writeStringField("status", waited.status());
            }
            case Fact.Rejected rejected -> {
                json.writeNumberField("code", rejected.code());
                json.writeStringField("message", rejected.message());
            }
            case Fact.Filled fill -> writeFill(json, fill);
            case Fact.Amended amended -> {
                json.writeStringField("clientOrderId", amended.clientOrderId());
                json.writeStringField("price", amended.price());
                json.writeStringField("quantity", amended.quantity());
            }
            case Fact.Cancelled cancelled ->
                json.writeStringField("cancelClientOrderId", cancelled.cancelClientOrderId());
            case Fact.Expired expired -> json.writeStringField("reason", expired.reason());
            case Fact.Insured insured -> writeInsured(json, insured);
            case Fact.Funded funded -> writeFunding(json, funded);
            case Fact.Margined margin -> writeMargin(json, margin);
            case Fact.Transferred transfer -> writeTransfer(json, transfer);
        }
    }

    private static void writeInsured(JsonGenerator json, Fact.Insured insured) throws IOException {
        json.writeStringField("account", insured.account());
        json.writeStringField("symbol", insured.symbol());
        json.writeStringField("quantity", insured.quantity());
        json.writeStringField("price", insured.price());
        json.writeStringField("markPrice", insured.markPrice());
        json.writeStringField("amount", insured.amount());
        json.writeStringField("asset", insured.asset());
    }

    private static void writeFunding(JsonGenerator json, Fact.Funded funded) throws IOException {
        json.writeNumberField("transactionId", funded.transactionId());
        json.writeStringField("account", funded.account());
        json.writeStringField("symbol", funded.symbol());
        json.writeStringField("position", funded.position());
        json.writeStringField("markPrice", funded.markPrice());
        json.writeStringField("rate", funded.rate());
        json.writeStringField("amount", funded.amount());
        json.writeStringField("asset", funded.asset());
    }

    private static void writeMargin(JsonGenerator json, Fact.Margined margin) throws IOException {
        json.writeStringField("account", margin.account());
        json.writeStringField("symbol", margin.symbol());
        json.writeBooleanField("isolated", margin.isIsolated());
        json.writeNumberField("leverage", margin.leverage());
    }

    private static Fact readMargin(long timeNs, FactFields fields) throws IOException {
        final boolean isIsolated = fields.text("isolated").equals("true");
        return new Fact.Margined(
                timeNs, fields.text("account"), fields.text("symbol"), isIsolated, fields.number("leverage"));
    }

    private static void writeTransfer(JsonGenerator json, Fact.Transferred transfer) throws IOException {
        json.writeNumberField("transactionId", transfer.transactionId());
        json.writeStringField("account", transfer.account());
        json.writeStringField("market", transfer.market().name());
        json.writeStringField("asset", transfer.asset());
        json.writeStringField("amount", transfer.amount().toPlainString());
        json.writeBooleanField("reported", transfer.isReported());
    }

    private static void writeOrder(JsonGenerator json, Fact.Received order) throws IOException {
        json.writeStringField("account", order.account());
        json.writeStringField("market", order.market().name());
        json.writeStringField("symbol", order.symbol());
        json.writeStringField("clientOrderId", order.clientOrderId());
        json.writeStringField("side", order.side());
        json.writeStringField("type", order.type());
        json.writeStringField("timeInForce", order.timeInForce());
        json.writeStringField("price", order.price());
        json.writeStringField("quantity", order.quantity());
        json.writeStringField("timestamp", order.timestamp());
        json.writeStringField("recvWindow", order.recvWindow());
        if (order.market() == Market.USDM) {
            json.writeStringField("positionSide", order.positionSide());
            json.writeStringField("reduceOnly", order.reduceOnly());
        }
        if (!order.stopPrice().isEmpty() || !order.trailingDelta().isEmpty()) {
            json.writeStringField("stopPrice", order.stopPrice());
            json.writeStringField("trailingDelta", order.trailingDelta());
        }
        writeWords(json, order.more());
    }

    private static void writeWords(JsonGenerator json, Map<String, String> words) throws IOException {
        for (final Map.Entry<String, String> each : words.entrySet()) {
            json.writeStringField(each.getKey(), each.getValue());
        }
    }

    private static void writeFill(JsonGenerator json, Fact.Filled fill) throws IOException {
        json.writeNumberField("tradeId", fill.tradeId());
        json.writeStringField("price", fill.price());
        json.writeStringField("quantity", fill.quantity());
        json.writeStringField("fee", fill.fee());
        json.writeStringField("feeAsset", fill.feeAsset());
        json.writeStringField("liquidity", fill.isMaker() ? "MAKER" : "TAKER");
        if (fill.truncatesPnl()) {
            json.writeStringField("pnl", "truncated");
        }
    }

    /**
     * Reads a line.
     *
     * @param number that it must have
     * @throws IOException where it is not that line
     */
    static Fact read(byte[] line, long number) throws IOException {
        final FactFields fields = new FactFields(line);
        if (fields.number("n") != number) {
            throw new IOException("not line " + number);
        }
        final long timeNs = fields.number("timeNs");
        final long orderId = fields.number("orderId");
        return switch (fields.text("fact")) {
            case "order" -> readOrder(timeNs, orderId, fields);
            case "accepted" ->
                new Fact.Accepted(timeNs, orderId, fields.textOrEmpty("price"), fields.textOrEmpty("quantity"));
            case "list" -> readList(timeNs, fields);
            case "conditional" ->
                new Fact.Waiting(
                        timeNs,
                        fields.number("algoId"),
                        fields.text("account"),
                        fields.text("clientAlgoId"),
                        fields.those(Fact.ALGO_PARAMETERS));
            case "conditional-end" -> new Fact.Waited(timeNs, fields.number("algoId"), fields.text("status"), orderId);
            case "released" -> new Fact.Released(timeNs, orderId);
            case "triggered" -> new Fact.Triggered(timeNs, orderId);
            case "rejected" -> new Fact.Rejected(timeNs, orderId, (int) fields.number("code"), fields.text("message"));
            case "fill" -> readFill(timeNs, orderId, fields);
            case "amended" ->
                new Fact.Amended(
                        timeNs, orderId, fields.text("clientOrderId"), fields.text("price"), fields.text("quantity"));
            case "cancelled" -> new Fact.Cancelled(timeNs, orderId, fields.text("cancelClientOrderId"));
            case "expired" -> new Fact.Expired(timeNs, orderId, fields.text("reason"));
            case "insured" -> readInsured(timeNs, orderId, fields);
            case "funding" -> readFunding(timeNs, fields);
            case "margin" -> readMargin(timeNs, fields);
            case "transfer" -> readTransfer(timeNs, fields);
            default -> throw new IOException("unknown fact " + fields.text("fact"));
        };
    }

    private static Fact readOrder(long timeNs, long orderId, FactFields fields) throws IOException {
        return new Fact.Received(
                timeNs,
                orderId,
                fields.text("account"),
                fields.market(),
                fields.text("symbol"),
                fields.text("clientOrderId"),
                fields.text("side"),
                fields.text("type"),
                fields.text("timeInForce"),
                fields.text("price"),
                fields.text("quantity"),
                fields.text("timestamp"),
                fields.text("recvWindow"),
                fields.textOrEmpty("positionSide"),
                fields.textOrEmpty("reduceOnly"),
                fields.textOrEmpty("stopPrice"),
                fields.textOrEmpty("trailingDelta"),
                fields.those(Fact.Received.MORE));
    }

    private static Fact readList(long timeNs, FactFields fields) throws IOException {
        final List<Long> orderIds = new ArrayList<>();
        for (final String id : fields.text("orderIds").split(",")) {
            if (!id.matches("[0-9]{1,18}")) {
                throw new IOException("field orderIds has no order " + id);
            }
            orderIds.add(Long.parseLong(id));
        }
        return new Fact.Listed(
                timeNs,
                fields.number("listId"),
                fields.text("account"),
                fields.text("symbol"),
                fields.text("contingency"),
                fields.text("clientOrderId"),
                orderIds);
    }

    private static Fact readFill(long timeNs, long orderId, FactFields fields) throws IOException {
        return new Fact.Filled(
                timeNs,
                orderId,
                fields.number("tradeId"),
                fields.text("price"),
                fields.text("quantity"),
                fields.text("fee"),
                fields.text("feeAsset"),
                fields.text("liquidity").equals("MAKER"),
                fields.textOrEmpty("pnl").equals("truncated"));
    }

    private static Fact readInsured(long timeNs, long orderId, FactFields fields) throws IOException {
        return new Fact.Insured(
                timeNs,
                orderId,
                fields.text("account"),
                fields.text("symbol"),
                fields.text("quantity"),
                fields.text("price"),
                fields.text("markPrice"),
                fields.text("amount"),
                fields.text("asset"));
    }

    private static Fact readFunding(long timeNs, FactFields fields) throws IOException {
        return new Fact.Funded(
                timeNs,
                fields.number("transactionId"),
                fields.text("account"),
                fields.text("symbol"),
                fields.text("position"),
                fields.text("markPrice"),
                fields.text("rate"),
                fields.text("amount"),
                fields.text("asset"));
    }

    private static Fact readTransfer(long timeNs, FactFields fields) throws IOException {
        if (!Decimals.isAmount(fields.text("amount").replaceFirst("^-", ""))) {
            throw new IOException("field amount is not an amount");
        }
        return new Fact.Transferred(
                timeNs,
                fields.number("transactionId"),
                fields.text("account"),
                fields.market(),
                fields.text("asset"),
                new BigDecimal(fields.text("amount")),
                fields.text("reported").equals("true"));
    }
}
