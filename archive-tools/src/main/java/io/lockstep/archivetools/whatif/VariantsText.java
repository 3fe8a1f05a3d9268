package io.lockstep.archivetools.whatif;

import io.lockstep.archivetools.grid.Grid;
import io.lockstep.archivetools.page.HeatMap;
import io.lockstep.archivetools.page.HtmlPage;
import io.lockstep.archivetools.page.HtmlTable;
import io.lockstep.archivetools.text.TextTable;
import io.lockstep.archivetools.whatif.Variants.Tried;
import io.lockstep.archivetools.why.StoryText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Variants for people: as a table, and as a page that needs nothing but a browser. */
public final class VariantsText {
    private static final String EXACT =
            "Each decision starts from the recorded state, so fills and PnL are not simulated. For those, run lockstep backtest --source DIR.";

    private final Variants variants;
    private final Grid grid;

    public VariantsText(Variants variants, Grid grid) {
        this.variants = variants;
        this.grid = grid;
    }

    /** Says the table line by line. */
    public void write(Consumer<String> lines) {
        TextTable.write(rows(), grid.axes().size(), lines);
        lines.accept("");
        lines.accept(EXACT);
    }

    /** Headings, what was, and a row for each variant. */
    private List<List<String>> rows() {
        final List<List<String>> rows = new ArrayList<>();
        final List<String> headings =
                new ArrayList<>(grid.axes().stream().map(Grid.Axis::name).toList());
        headings.addAll(List.of("differences", "first difference", "sent", "cancels", "rejected"));
        rows.add(headings);
        final List<String> was = new ArrayList<>();
        grid.axes().forEach(_ -> was.add(was.isEmpty() ? "recorded" : ""));
        was.addAll(List.of("", ""));
        rows.add(with(was, variants.original(), false));
        for (final Tried tried : variants.variants()) {
            final List<String> row = new ArrayList<>(tried.parameters().values());
            row.add(number(tried.different(), tried.isCut()));
            row.add(tried.first() == null ? "" : StoryText.time(tried.first().timeNs()));
            rows.add(with(row, tried.changed(), tried.isCut()));
        }
        return rows;
    }

    private static List<String> with(List<String> row, Outcome.Totals totals, boolean isCut) {
        row.add(number(totals.placed(), isCut));
        row.add(number(totals.cancelled(), isCut));
        row.add(number(totals.refused(), isCut));
        return row;
    }

    /** Of a comparison that was cut, the rest is not known. */
    private static String number(long count, boolean isCut) {
        return String.format(Locale.ROOT, isCut ? "over %,d" : "%,d", count);
    }

    /** @param span the part of the log that was compared */
    public String page(String span) {
        final List<List<String>> rows = rows();
        return new HtmlPage(
                        "What if: " + variants.variants().size() + " variants",
                        span,
                        List.of(heatMap(), HtmlTable.of("All variants", rows.getFirst(), rows.subList(1, rows.size()))),
                        EXACT)
                .html();
    }

    private HeatMap heatMap() {
        final long recorded = variants.original().placed();
        final long maxDifference = variants.variants().stream()
                .mapToLong(tried -> Math.abs(tried.changed().placed() - recorded))
                .max()
                .orElse(0);
        return new HeatMap(
                grid, "Orders sent (recorded: " + recorded + ")", "maximum over the other parameters", values -> {
                    final long sent = variants.variants().stream()
                            .filter(tried -> tried.parameters().entrySet().containsAll(values.entrySet()))
                            .mapToLong(tried -> tried.changed().placed())
                            .max()
                            .orElse(0);
                    return new HeatMap.Cell(
                            number(sent, false), (double) (sent - recorded) / Math.max(1, maxDifference));
                });
    }
}
