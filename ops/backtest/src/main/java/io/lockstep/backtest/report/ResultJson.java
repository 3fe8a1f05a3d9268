package io.lockstep.backtest.report;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.backtest.result.Equity;
import io.lockstep.backtest.result.Funnel;
import io.lockstep.backtest.result.Metric;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.result.TradeStats;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A result as JSON: money as exact decimals, parts as fractions, times in UTC, and null for an undefined ratio. */
public final class ResultJson {
    private static final JsonFactory FACTORY = new JsonFactory();

    private final JsonGenerator json;

    private ResultJson(JsonGenerator json) {
        this.json = json;
    }

    /** @param command the command line that reproduces the result */
    public static String of(Result result, String command) {
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            json.writeStartObject();
            json.writeStringField("version", Release.NAME);
            json.writeStringField("command", command);
            new ResultJson(json).write(result);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write JSON to a string", e);
        }
        return text.toString();
    }

    private void write(Result result) throws IOException {
        json.writeStringField("asset", result.asset());
        time("from", result.fromNs());
        time("to", result.toNs());
        money(result);
        equity(result);
        trades(result.trades().total());
        json.writeNumberField("ambiguousCandles", result.ambiguousCandles());
        json.writeNumberField("liquidations", result.liquidations());
        dealing(result);
        funnel(result.funnel());
        texts("whyNot", WhyNot.of(result));
        table("instruments", Tables.instruments(result));
        table("exits", Tables.exits(result));
        table("days", Tables.periods("from", result.days().days()));
        table("months", Tables.periods("from", result.days().months()));
        table("parameters", Tables.parameters(result));
        texts("notes", result.notes());
        texts("log", WhyNot.log(result));
        table("tradeList", Tables.trades(result));
        table("fillList", Tables.fills(result));
    }

    private void money(Result result) throws IOException {
        units("capital", result.equity().capitalUnits());
        units("profit", result.money().profitUnits());
        number("profitPart", result.equity().profitPart());
        units("closed", result.money().closedUnits());
        units("open", result.money().openUnits());
        units("fees", result.money().feesUnits());
        units("funding", result.money().fundingUnits());
        number("buyAndHoldPart", result.buyAndHoldPart());
    }

    private void equity(Result result) throws IOException {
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

    private void dealing(Result result) throws IOException {
        json.writeNumberField("fills", result.dealing().fills());
        number("filledPart", result.dealing().filledPart());
        number("makerPart", result.dealing().makerPart());
        number("slippagePart", result.dealing().slippagePart());
        number("turnover", result.dealing().turnover());
        number("exposedPart", result.exposure().openPart());
        number("exposureAverage", result.exposure().average());
        number("exposureMost", result.exposure().most());
    }

    private void funnel(Funnel funnel) throws IOException {
        json.writeObjectFieldStart("orders");
        json.writeNumberField("looked", funnel.looked());
        json.writeNumberField("wanted", funnel.wanted());
        json.writeNumberField("allowed", funnel.allowed());
        json.writeNumberField("sent", funnel.sent());
        json.writeNumberField("accepted", funnel.accepted());
        json.writeNumberField("filled", funnel.filled());
        json.writeEndObject();
    }

    private void table(String name, Table table) throws IOException {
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

    private void texts(String name, List<String> lines) throws IOException {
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

    private void field(String name, @Nullable Object cell) throws IOException {
        json.writeFieldName(name);
        switch (cell) {
            case null -> json.writeNull();
            case BigDecimal number -> json.writeNumber(number.toPlainString());
            default -> json.writeString(cell.toString());
        }
    }
}
