package io.lockstep.backtest.page;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.archivetools.figures.Words;
import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.archivetools.page.HtmlView;
import io.lockstep.archivetools.page.Templates;
import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.backtest.result.Result;
import io.lockstep.python.Indicator;
import io.lockstep.statemachine.engine.market.Instrument;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The report's zoomable candlestick chart: its data, {@code candles.js} and the chart library.
 *
 * @param json safe inside a script element
 */
public record CandleChart(String json) implements HtmlView {
    private static final JsonFactory FACTORY = new JsonFactory();

    /** @return null if no instrument has prices */
    static @Nullable CandleChart of(Result result, PriceHistory prices) throws IOException {
        final List<Performance.Traded> markets = result.markets().stream()
                .filter(each ->
                        !prices.of(each.instrument().instrumentId()).all().isEmpty())
                .toList();
        // In JSON, "<" occurs only inside strings. Escaped, no text can end the script element.
        return markets.isEmpty()
                ? null
                : new CandleChart(data(result, markets, prices).replace("<", "\\u003c"));
    }

    @Override
    public String template() {
        return "backtest/candle-chart.jte";
    }

    public String script() {
        return Templates.resource(CandleChart.class, "candles.js");
    }

    public String libraryBase64() {
        final String library = Templates.resource(CandleChart.class, "lightweight-charts.mjs");
        return Base64.getEncoder().encodeToString(library.getBytes(StandardCharsets.UTF_8));
    }

    private static String data(Result result, List<Performance.Traded> markets, PriceHistory prices)
            throws IOException {
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            json.writeStartArray();
            for (final Performance.Traded market : markets) {
                json.writeStartObject();
                candles(
                        json,
                        Words.name(market.instrument(), result),
                        prices.of(market.instrument().instrumentId()));
                indicators(json, result.indicators().getOrDefault(market.shardId(), List.of()));
                json.writeArrayFieldStart("trades");
                for (final Trade trade : result.listedTrades()) {
                    if (trade.shardId() == market.shardId()) {
                        trade(json, trade, market.instrument());
                    }
                }
                json.writeEndArray();
                json.writeEndObject();
            }
            json.writeEndArray();
        }
        return text.toString();
    }

    private static void candles(JsonGenerator json, String name, PriceHistory.Candles candles) throws IOException {
        json.writeStringField("name", name + ", " + UnitWords.duration(candles.intervalNs()));
        json.writeNumberField("priceExponent", candles.instrument().priceExponent());
        json.writeArrayFieldStart("candles");
        for (final PriceHistory.Candle each : candles.all()) {
            final long[] row = {seconds(each.openNs()), each.open(), each.high(), each.low(), each.close()};
            json.writeArray(row, 0, row.length);
        }
        json.writeEndArray();
    }

    private static void indicators(JsonGenerator json, List<Indicator> indicators) throws IOException {
        json.writeArrayFieldStart("indicators");
        for (final Indicator each : indicators) {
            json.writeStartObject();
            json.writeStringField("name", each.name());
            json.writeStringField("pane", each.pane());
            json.writeNumberField("first", seconds(each.firstNs()));
            json.writeNumberField("period", seconds(each.periodNs()));
            json.writeArrayFieldStart("values");
            for (final float value : each.values()) {
                if (Float.isFinite(value)) {
                    json.writeNumber(value);
                } else {
                    json.writeNull();
                }
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void trade(JsonGenerator json, Trade trade, Instrument instrument) throws IOException {
        final double tick = Math.pow(10, instrument.priceExponent());
        final long profitUnits = trade.profitUnits() + trade.unrealisedUnits();
        json.writeStartObject();
        json.writeBooleanField("isLong", trade.isLong());
        json.writeBooleanField("isWinner", profitUnits > 0);
        json.writeNumberField("entry", seconds(trade.entryNs()));
        json.writeNumberField("entryPrice", trade.entryTicks() * tick);
        json.writeNumberField("exit", seconds(trade.exitNs()));
        json.writeNumberField("exitPrice", trade.exitTicks() * tick);
        json.writeStringField("exitType", trade.exitType().label());
        json.writeStringField("profit", Words.money(profitUnits, instrument.settleAsset()));
        json.writeStringField("reason", trade.entryReason());
        json.writeEndObject();
    }

    private static long seconds(long timeNs) {
        return TimeUnit.NANOSECONDS.toSeconds(timeNs);
    }
}
