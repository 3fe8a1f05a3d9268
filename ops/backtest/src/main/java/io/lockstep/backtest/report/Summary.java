package io.lockstep.backtest.report;

import io.lockstep.archivetools.figures.Figures;
import io.lockstep.archivetools.figures.PerformanceText;
import io.lockstep.backtest.result.Result;
import java.io.PrintWriter;

/** Prints a backtest's result for a terminal. */
public final class Summary {
    private static final int LOG_LINES = 10;

    private Summary() {}

    public static void print(Result result, PrintWriter out) {
        PerformanceText.figures(result, out);
        final Figures.Figure orders = WhyNot.orders(result);
        PerformanceText.row(orders.name(), orders.text(), out);
        WhyNot.of(result).forEach(line -> PerformanceText.row("", line, out));
        PerformanceText.tables(result, out);
        printLog(result, out);
        PerformanceText.notes(result, out);
        out.flush();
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
