package io.lockstep.backtest.report;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.archivetools.metrics.Metric;
import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.backtest.search.Chance;
import io.lockstep.backtest.search.Search;
import io.lockstep.backtest.search.Trial;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;

/** A search as JSON, with the field names of {@link ResultJson}. */
public final class SearchJson {
    private static final JsonFactory FACTORY = new JsonFactory();
    private static final int UNITS = -8;

    private SearchJson() {}

    /** @param command reproduces the search */
    public static String of(Search search, String command) {
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            json.writeStartObject();
            json.writeStringField("version", Release.NAME);
            json.writeStringField("command", command);
            json.writeStringField("asset", search.asset());
            json.writeStringField("rankBy", search.options().rankBy().key());
            json.writeFieldName("gridSize");
            json.writeNumber(search.grid().count());
            json.writeFieldName("seed");
            json.writeObject(search.options().isSampled() ? search.options().seed() : null);
            json.writeArrayFieldStart("warnings");
            for (final String warning : search.warnings()) {
                json.writeString(warning);
            }
            json.writeEndArray();
            json.writeArrayFieldStart("trials");
            for (final Trial trial : search.trials()) {
                trial(json, trial);
            }
            json.writeEndArray();
            json.writeObjectFieldStart("forward");
            units(json, "profit", search.forward().profitUnits());
            json.writeArrayFieldStart("chosen");
            for (final Trial chosen : search.forward().chosen()) {
                values(json, chosen.values());
            }
            json.writeEndArray();
            json.writeEndObject();
            final Chance chance = search.chance();
            number(json, "sharpeOfLuck", chance == null ? Double.NaN : chance.sharpe());
            number(json, "betterThanLuck", chance == null ? Double.NaN : chance.skill());
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write JSON to memory", e);
        }
        return text.toString();
    }

    private static void trial(JsonGenerator json, Trial trial) throws IOException {
        json.writeStartObject();
        json.writeFieldName("parameters");
        values(json, trial.values());
        units(json, "profit", trial.profitUnits());
        for (final Metric metric : Metric.values()) {
            if (metric != Metric.PROFIT && metric != Metric.TRADES) { // these two are exact
                number(json, metric.key(), trial.metric(metric));
            }
        }
        json.writeNumberField("trades", (long) trial.metric(Metric.TRADES));
        json.writeNumberField("fills", trial.fills());
        json.writeBooleanField("halted", trial.halted());
        json.writeArrayFieldStart("warnings");
        for (final String warning : trial.warnings()) {
            json.writeString(warning);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void values(JsonGenerator json, Map<String, String> values) throws IOException {
        json.writeStartObject();
        for (final Map.Entry<String, String> each : values.entrySet()) {
            json.writeStringField(each.getKey(), each.getValue());
        }
        json.writeEndObject();
    }

    private static void units(JsonGenerator json, String name, long units) throws IOException {
        json.writeFieldName(name);
        json.writeNumber(UnitWords.plain(units, UNITS));
    }

    private static void number(JsonGenerator json, String name, double value) throws IOException {
        json.writeFieldName(name);
        if (Double.isFinite(value)) {
            json.writeNumber(value);
        } else {
            json.writeNull();
        }
    }
}
