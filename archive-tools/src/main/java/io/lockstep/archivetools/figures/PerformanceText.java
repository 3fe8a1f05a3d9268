package io.lockstep.archivetools.figures;

import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.metrics.TradeStats;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Prints metrics for a terminal of 80 columns. */
public final class PerformanceText {
    private static final int WIDTH = 80;
    private static final int NAME = 10;
    private static final int NAME_AND_PROFIT = 34;

    /** @param last the text of the last column, which differs between tables */
    public record TableRow(String name, long profitUnits, TradeStats trades, String last) {}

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
            final List<TableRow> rows = result.markets().stream()
                    .map(each -> new TableRow(
                            Words.name(each.instrument(), result),
                            each.money().profitUnits(),
                            each.trades(),
                            Words.percent(each.buyAndHoldPart())))
                    .toList();
            table("instrument", "buy and hold", rows, out);
        }
        if (result.trades().count() > 0) {
            final List<TableRow> rows = new ArrayList<>();
            result.trades()
                    .byExit()
                    .forEach((type, trades) -> rows.add(new TableRow(type.label(), trades.profitUnits(), trades, "")));
            table("exit reason", "", rows, out);
        }
    }

    public static void notes(Performance result, PrintWriter out) {
        if (!result.otherNotes().isEmpty()) {
            out.println();
            result.otherNotes().forEach(line -> row("note", line, out));
        }
    }

    /** A long name first takes the spare room of the profit column, and only then widens the table. */
    public static void table(String first, String last, List<TableRow> rows, PrintWriter out) {
        final List<List<String>> lines = new ArrayList<>();
        lines.add(List.of(first, "profit", "trades", "win rate", "profit factor", last));
        for (final TableRow row : rows) {
            lines.add(List.of(
                    row.name(),
                    Words.signed(row.profitUnits()),
                    Words.count(row.trades().count()),
                    Words.percent(row.trades().winRate()),
                    Words.number(row.trades().profitFactor()),
                    row.last()));
        }
        final int width = lines.stream()
                .mapToInt(cells -> cells.get(0).length() + 1 + cells.get(1).length())
                .reduce(NAME_AND_PROFIT, Math::max);
        out.println();
        for (final List<String> cells : lines) {
            final String format = "%s%" + (width - cells.get(0).length()) + "s %7s %9s %14s %12s";
            out.println(format.formatted(cells.toArray()).stripTrailing());
        }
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
