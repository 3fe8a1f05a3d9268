package io.lockstep.archivetools.figures;

import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.metrics.TradeStats;
import java.io.PrintWriter;

/** Prints metrics for a terminal of 80 columns. */
public final class PerformanceText {
    private static final int WIDTH = 80;
    private static final int NAME = 10;
    private static final String TABLE_ROW = "%-20s %13s %7s %9s %14s %12s";

    private PerformanceText() {}

    public static void figures(Performance result, PrintWriter out) {
        out.println(Words.span(result.fromNs(), result.toNs()));
        out.println();
        if (!result.warnings().isEmpty()) {
            result.warnings().forEach(line -> row("WARNING", line, out));
            out.println();
        }
        Figures.of(result).forEach(figure -> row(figure.name(), figure.text(), out));
    }

    /** The results by instrument and by exit reason. */
    public static void tables(Performance result, PrintWriter out) {
        if (result.markets().size() > 1) {
            heading("instrument", "buy and hold", out);
            for (final Performance.Traded each : result.markets()) {
                final String buyAndHold = Words.percent(each.buyAndHoldPart());
                tableRow(Words.name(each.instrument()), each.money().profitUnits(), each.trades(), buyAndHold, out);
            }
        }
        if (result.trades().count() > 0) {
            heading("exit reason", "", out);
            result.trades()
                    .byExit()
                    .forEach((type, trades) -> tableRow(type.label(), trades.profitUnits(), trades, "", out));
        }
    }

    public static void notes(Performance result, PrintWriter out) {
        if (!result.otherNotes().isEmpty()) {
            out.println();
            result.otherNotes().forEach(line -> row("note", line, out));
        }
    }

    public static void heading(String first, String last, PrintWriter out) {
        out.println();
        out.println(TABLE_ROW
                .formatted(first, "profit", "trades", "win rate", "profit factor", last)
                .stripTrailing());
    }

    public static void tableRow(String name, long profitUnits, TradeStats trades, String last, PrintWriter out) {
        out.println(TABLE_ROW
                .formatted(
                        name,
                        Words.signed(profitUnits),
                        Words.count(trades.count()),
                        Words.percent(trades.winRate()),
                        Words.number(trades.profitFactor()),
                        last)
                .stripTrailing());
    }

    /** Wraps long text between words. */
    public static void row(String name, String text, PrintWriter out) {
        final String[] paragraphs = text.split("\n", -1);
        for (int i = 0; i < paragraphs.length; i++) {
            paragraph(i == 0 ? name : "", paragraphs[i], out);
        }
    }

    private static void paragraph(String name, String text, PrintWriter out) {
        final StringBuilder line = new StringBuilder(String.format("%-" + NAME + "s", name));
        for (final String word : text.split(" ", -1)) {
            if (line.length() > NAME && line.length() + 1 + word.length() > WIDTH) {
                out.println(line);
                line.setLength(0);
                line.repeat(" ", NAME);
            }
            line.append(' ').append(word);
        }
        out.println(line.toString().stripTrailing());
    }
}
