package io.lockstep.edge.view;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.Liquidity;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.market.Instrument;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * What was done since the log is known: orders and fills by strategy, what was refused and why, and what else happened how often.
 * Used while the engine stands still.
 */
public final class Dealings {
    /** Of a strategy, in one asset. */
    private static final class Row {
        private long orders;
        private long filled;
        private long fills;
        private long maker;
        private long volumeUnits;
    }

    private record Key(String strategy, String asset) {}

    private final Map<Key, Row> rows = new TreeMap<>((a, b) -> {
        final int order = a.strategy().compareTo(b.strategy());
        return order == 0 ? a.asset().compareTo(b.asset()) : order;
    });
    private final Map<RejectReason, Long> refused = new EnumMap<>(RejectReason.class);
    private final Map<String, Long> events = new TreeMap<>();
    private long sinceNs;

    /** Nothing is known of what happened before. */
    void forget(long nowNs) {
        rows.clear();
        refused.clear();
        events.clear();
        sinceNs = nowNs;
    }

    private Row row(String strategy, Instrument instrument) {
        return rows.computeIfAbsent(new Key(strategy, instrument.settleAsset()), key -> new Row());
    }

    void onOrder(String strategy, Instrument instrument) {
        row(strategy, instrument).orders++;
    }

    /** An order ended that was filled, as a whole or in part. */
    void onFilled(String strategy, Instrument instrument) {
        row(strategy, instrument).filled++;
    }

    void onFill(String strategy, Instrument instrument, FillAppliedDecoder m) {
        final Row row = row(strategy, instrument);
        row.fills++;
        row.maker += m.liquidity() == Liquidity.MAKER ? 1 : 0;
        row.volumeUnits += Math.abs(instrument.valueUnits(m.priceTicks(), m.quantityLots() * instrument.unitsPerLot()));
    }

    void onRefused(RejectReason reason) {
        refused.merge(reason, 1L, Long::sum);
    }

    void onEvent(String type, long nowNs) {
        sinceNs = sinceNs == 0 ? nowNs : sinceNs;
        events.merge(type, 1L, Long::sum);
    }

    /** Writes the counts as fields of the report. */
    void writeFields(JsonGenerator json) throws IOException {
        json.writeStringField("since", Json.time(sinceNs));
        json.writeArrayFieldStart("strategies");
        for (final Map.Entry<Key, Row> each : rows.entrySet()) {
            final Row row = each.getValue();
            json.writeStartObject();
            json.writeStringField("strategy", each.getKey().strategy());
            json.writeNumberField("orders", row.orders);
            json.writeNumberField("filledOrders", row.filled);
            json.writeNumberField("fills", row.fills);
            json.writeNumberField("makerFills", row.maker);
            json.writeStringField("volume", Amounts.money(row.volumeUnits));
            json.writeStringField("asset", each.getKey().asset());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("refused");
        for (final Map.Entry<RejectReason, Long> each : refused.entrySet()) {
            json.writeStartObject();
            json.writeStringField("reason", each.getKey().name());
            json.writeStringField("why", each.getKey().meaning());
            json.writeNumberField("count", each.getValue());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("events");
        for (final Map.Entry<String, Long> each : events.entrySet()) {
            json.writeStartObject();
            json.writeStringField("type", each.getKey());
            json.writeNumberField("count", each.getValue());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
