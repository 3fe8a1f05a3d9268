package io.lockstep.backtest.report;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.archivetools.figures.PerformanceJson;
import io.lockstep.archivetools.figures.Tables;
import io.lockstep.archivetools.figures.Words;
import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.backtest.result.Funnel;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.result.TradeLabels;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** A backtest's result as JSON. */
public final class ResultJson {
    private ResultJson() {}

    /** @param command the command line that reproduces the result */
    public static String of(Result result, String command) {
        return of(result, command, result.listedTrades());
    }

    public static String of(Result result, String command, List<Trade> trades) {
        return PerformanceJson.of(result, json -> {
            json.field("command", command);
            json.texts("warnings", result.warnings());
            json.generator().writeBooleanField("halted", result.isHalted());
            json.generator()
                    .writeStringField(
                            "haltedAt",
                            result.isHalted()
                                    ? Instant.ofEpochSecond(0, result.haltedNs())
                                            .toString()
                                    : null);
            json.generator().writeNumberField("ambiguousCandles", result.ambiguousCandles());
            json.generator().writeNumberField("liquidations", result.liquidations());
            json.field("profitWorst", Tables.money(result.range().worstUnits()));
            json.field("profitBest", Tables.money(result.range().bestUnits()));
            json.table(
                    "profitRanges",
                    Tables.table(
                            "name profitWorst profitBest",
                            result.range().markets(),
                            each -> Tables.row(
                                    Words.name(each.instrument(), result),
                                    Tables.money(each.worstUnits()),
                                    Tables.money(each.bestUnits()))));
            for (final TradeLabels.Condition each : TradeLabels.Condition.values()) {
                json.table(each.column + "s", TradeTables.by(each, result));
            }
            funnel(result.funnel(), json.generator());
            json.texts("whyNot", WhyNot.of(result));
            json.table(
                    "parameters",
                    Tables.table(
                            "strategy name value",
                            result.parameters(),
                            each -> Tables.row(each.strategy(), each.name(), each.value())));
            json.texts("log", WhyNot.log(result));
            json.table("hedgedPositions", HedgeTables.positions(result));
            json.table("hedgedTradeList", HedgeTables.trades(result.hedges().listed()));
            json.table("netPositions", HedgeTables.netPositions(result));
            json.table("markOuts", HedgeTables.markOuts(result));
            json.table("tradeList", TradeTables.trades(result, trades));
            json.table("fillList", Tables.fills(result, result.listedFills()));
        });
    }

    private static void funnel(Funnel funnel, JsonGenerator json) throws IOException {
        json.writeObjectFieldStart("orders");
        json.writeNumberField("looked", funnel.looked());
        json.writeNumberField("wanted", funnel.wanted());
        json.writeNumberField("allowed", funnel.allowed());
        json.writeNumberField("sent", funnel.sent());
        json.writeNumberField("accepted", funnel.accepted());
        json.writeNumberField("filled", funnel.filled());
        json.writeEndObject();
    }
}
