package io.lockstep.backtest.report;

import io.lockstep.archivetools.figures.Figures;
import io.lockstep.archivetools.figures.PerformanceText;
import io.lockstep.archivetools.figures.Words;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.result.TradeLabels;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Prints a backtest's result for a terminal. */
public final class Summary {
    private static final int LOG_LINES = 10;
    private static final int MAX_GROUPS = 20;

    private Summary() {}

    public static void print(Result result, PrintWriter out) {
        PerformanceText.figures(result, out);
        HedgeTables.print(result, out);
        final Figures.Figure orders = WhyNot.orders(result);
        PerformanceText.row(orders.name(), orders.text(), out);
        WhyNot.of(result).forEach(line -> PerformanceText.row("", line, out));
        PerformanceText.tables(result, out);
        for (final TradeLabels.Condition condition : TradeLabels.Condition.values()) {
            printGroups(result, condition, out);
        }
        printLog(result, out);
        PerformanceText.notes(result, out);
        out.flush();
    }

    private static void printGroups(Result result, TradeLabels.Condition condition, PrintWriter out) {
        final var groups = result.labels().by(condition);
        if (groups.size() < 2) {
            return;
        }
        final List<PerformanceText.TableRow> rows = new ArrayList<>();
        for (final var each : groups.subList(0, Math.min(MAX_GROUPS, groups.size()))) {
            final TradeLabels.Group group = each.getValue();
            rows.add(new PerformanceText.TableRow(
                    each.getKey().isEmpty() ? "(none)" : each.getKey(),
                    group.trades().profitUnits(),
                    group.trades(),
                    Words.percent(group.meanReturn())));
        }
        PerformanceText.table(condition.title, "mean return", rows, out);
        if (groups.size() > MAX_GROUPS) {
            out.println("and " + (groups.size() - MAX_GROUPS) + " better ones; --report lists all");
        }
    }

    private static void printLog(Result result, PrintWriter out) {
        final long count = result.funnel().signals().lineCount();
        if (count > 0) {
            out.println();
            WhyNot.log(result).stream().limit(LOG_LINES).forEach(line -> PerformanceText.row("log", line, out));
        }
        if (count > LOG_LINES) {
            PerformanceText.row("log", "and " + (count - LOG_LINES) + " more lines; --json lists the first 1,000", out);
        }
    }
}
