package io.lockstep.backtest.page;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.archivetools.UnitWords;
import io.lockstep.archivetools.page.Html;
import io.lockstep.backtest.report.Words;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.result.Trade;
import io.lockstep.statemachine.engine.market.Instrument;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Embeds the zoomable candlestick chart in the report: its data, {@code candles.js} and the chart library. */
final class CandleChart {
    private static final JsonFactory FACTORY = new JsonFactory();

    private CandleChart() {}

    static void write(Html page, Result result, PriceHistory prices) throws IOException {
        final List<Result.Traded> markets = result.markets().stream()
                .filter(each ->
                        !prices.of(each.instrument().instrumentId()).all().isEmpty())
                .toList();
        if (markets.isEmpty()) {
            return;
        }
        page.element("h2", "Candles and trades")
                .raw("""
                    <div class="tools"><select id="instrument" aria-label="Instrument"></select>\
                    <button id="previous">Previous trade</button><button id="next">Next trade</button>\
                    <button id="all">Show all</button><span>Scroll to zoom, drag to pan.</span></div>\
                    <div id="candles"><noscript>This chart needs JavaScript.</noscript></div><pre id="legend"></pre>""")
                .raw("<script type=\"application/json\" id=\"chart-data\">")
                // In JSON, "<" occurs only inside strings. Escaped, no text can end the script element.
                .raw(data(result, markets, prices).replace("<", "\\u003c"))
                .raw(
                        "</script><script type=\"importmap\">{\"imports\":{\"lightweight-charts\":\"data:text/javascript;base64,")
                .raw(Base64.getEncoder().encodeToString(resource("lightweight-charts.mjs")))
                .raw("\"}}</script><script type=\"module\">")
                .raw(new String(resource("candles.js"), StandardCharsets.UTF_8))
                .raw("</script>");
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(CandleChart.class.getResourceAsStream(name), name)) {
            return in.readAllBytes();
        }
    }

    private static String data(Result result, List<Result.Traded> markets, PriceHistory prices) throws IOException {
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            json.writeStartArray();
            for (final Result.Traded market : markets) {
                json.writeStartObject();
                candles(json, market.instrument(), prices.of(market.instrument().instrumentId()));
                json.writeArrayFieldStart("trades");
                for (final Trade trade : result.trades().all()) {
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

    private static void candles(JsonGenerator json, Instrument instrument, PriceHistory.Candles candles)
            throws IOException {
        json.writeStringField("name", Words.name(instrument) + ", " + UnitWords.duration(candles.intervalNs()));
        json.writeNumberField("priceExponent", candles.instrument().priceExponent());
        json.writeArrayFieldStart("candles");
        for (final PriceHistory.Candle each : candles.all()) {
            final long[] row = {seconds(each.openNs()), each.open(), each.high(), each.low(), each.close()};
            json.writeArray(row, 0, row.length);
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
