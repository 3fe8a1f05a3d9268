package io.lockstep.archivetools.figures;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.lockstep.archivetools.metrics.Equity;
import io.lockstep.archivetools.metrics.Metric;
import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.metrics.TradeStats;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Writes metrics as JSON: money as exact decimals, parts as fractions, times in UTC, and null for an undefined ratio. */
public final class PerformanceJson {
    /** Writes the fields that follow the shared ones. */
    @FunctionalInterface
    public interface Fields {
        void write(PerformanceJson json) throws IOException;
    }

    private static final JsonFactory FACTORY = new JsonFactory();

    private final JsonGenerator json;

    private PerformanceJson(JsonGenerator json) {
        this.json = json;
    }

    /** One object, without line breaks. */
    public static String of(Performance result, Fields more) {
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            json.writeStartObject();
            json.writeStringField("version", Release.NAME);
            final PerformanceJson writer = new PerformanceJson(json);
            writer.write(result);
            more.write(writer);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write JSON to a string", e);
        }
        return text.toString();
    }

    /** The scalar metrics as rows of name and value, for a spreadsheet. */
    public static Table metrics(Performance result) {
        final List<List<@Nullable Object>> rows = new ArrayList<>();
        try (JsonParser parser = FACTORY.createParser(of(result, _ -> {}))) {
            parser.nextToken();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                final JsonToken value = parser.nextToken();
                if (value.isNumeric()) {
                    rows.add(Tables.row(name, parser.getDecimalValue()));
                } else if (value.isScalarValue()) {
                    rows.add(Tables.row(name, parser.getValueAsString()));
                }
                parser.skipChildren();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read JSON from a string", e);
        }
        return new Table(List.of("metric", "value"), rows);
    }

    private void write(Performance result) throws IOException {
        json.writeStringField("asset", result.asset());
        time("from", result.fromNs());
        time("to", result.toNs());
        money(result);
        equity(result);
        trades(result.trades().total());
        dealing(result);
        table("instruments", Tables.instruments(result));
        table("exits", Tables.exits(result));
        table("days", Tables.periods("from", result.days().days()));
        table("months", Tables.periods("from", result.days().months()));
        texts("notes", result.notes());
    }

    /** For fields that are neither cells nor tables. */
    public JsonGenerator generator() {
        return json;
    }

    private void money(Performance result) throws IOException {
        units("capital", result.equity().capitalUnits());
        units("profit", result.money().profitUnits());
        number("profitPart", result.equity().profitPart());
        units("closed", result.money().closedUnits());
        units("open", result.money().openUnits());
        units("fees", result.money().feesUnits());
        units("funding", result.money().fundingUnits());
        number("buyAndHoldPart", result.buyAndHoldPart());
    }

    private void equity(Performance result) throws IOException {
        final Equity equity = result.equity();
        units("drawdown", equity.largestDrawdown().units());
        time("drawdownFrom", equity.largestDrawdown().peakNs());
        time("drawdownTo", equity.largestDrawdown().troughNs());
        number("drawdownPart", equity.deepestDrawdown().part());
        time("drawdownPartFrom", equity.deepestDrawdown().peakNs());
        time("drawdownPartTo", equity.deepestDrawdown().troughNs());
        for (final Metric metric : List.of(Metric.CAGR, Metric.CALMAR, Metric.SHARPE, Metric.SORTINO)) {
            number(metric.key(), metric.of(result));
        }
        json.writeNumberField("returns", equity.returns().count());
        json.writeNumberField(
                "returnSeconds", TimeUnit.NANOSECONDS.toSeconds(equity.returns().periodNs()));
    }

    private void trades(TradeStats trades) throws IOException {
        json.writeNumberField("trades", trades.count());
        json.writeNumberField("won", trades.won());
        number("winRate", trades.winRate());
        units("wonProfit", trades.wonUnits());
        units("lostProfit", -trades.lostUnits());
        number("profitFactor", trades.profitFactor());
        number("expectancy", trades.expectancy());
        number("heldSeconds", trades.averageHeldNs() / 1e9);
    }

    private void dealing(Performance result) throws IOException {
        json.writeNumberField("fills", result.dealing().fills());
        number("filledPart", result.dealing().filledPart());
        number("makerPart", result.dealing().makerPart());
        number("slippagePart", result.dealing().slippagePart());
        number("turnover", result.dealing().turnover());
        number("exposedPart", result.exposure().openPart());
        number("exposureAverage", result.exposure().average());
        number("exposureMost", result.exposure().most());
    }

    public void table(String name, Table table) throws IOException {
        json.writeArrayFieldStart(name);
        for (final List<@Nullable Object> row : table.rows()) {
            json.writeStartObject();
            for (int i = 0; i < row.size(); i++) {
                field(table.columns().get(i), row.get(i));
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    public void texts(String name, List<String> lines) throws IOException {
        json.writeArrayFieldStart(name);
        for (final String line : lines) {
            json.writeString(line);
        }
        json.writeEndArray();
    }

    private void time(String name, long timeNs) throws IOException {
        field(name, timeNs == 0 ? null : Tables.time(timeNs));
    }

    private void units(String name, long units) throws IOException {
        field(name, Tables.money(units));
    }

    private void number(String name, double value) throws IOException {
        field(name, Tables.ratio(value));
    }

    public void field(String name, @Nullable Object cell) throws IOException {
        json.writeFieldName(name);
        switch (cell) {
            case null -> json.writeNull();
            case BigDecimal number -> json.writeNumber(number.toPlainString());
            default -> json.writeString(cell.toString());
        }
    }
}
