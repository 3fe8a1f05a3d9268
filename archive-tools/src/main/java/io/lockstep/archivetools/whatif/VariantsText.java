package io.lockstep.archivetools.whatif;

import io.lockstep.archivetools.text.TextTable;
import io.lockstep.archivetools.grid.Grid;
import io.lockstep.archivetools.page.GridMap;
import io.lockstep.archivetools.page.Html;
import io.lockstep.archivetools.page.PageHead;
import io.lockstep.archivetools.whatif.Variants.Tried;
import io.lockstep.archivetools.why.StoryText;
import io.lockstep.codecs.Release;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Variants for people: as a table, and as a page that needs nothing but a browser. */
public final class VariantsText {
    private static final String EXACT =
            "Each decision is taken from what really was. What the market would have answered is"
                    + " not part of it: with ./lockstep backtest --source DIR the cell trades the same market again, on paper.";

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
        headings.addAll(List.of("decided otherwise", "first at", "sent", "cancels", "refused"));
        rows.add(headings);
        final List<String> was = new ArrayList<>();
        grid.axes().forEach(_ -> was.add(was.isEmpty() ? "as it was" : ""));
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

    /** @param span what part of the log it is */
    public String page(String span) {
        final Html page = new Html();
        PageHead.write(page, "What if: " + variants.variants().size() + " variants", span);
        page.element("p", EXACT);
        final long was = variants.original().placed();
        final long most = variants.variants().stream()
                .mapToLong(tried -> Math.abs(tried.changed().placed() - was))
                .max()
                .orElse(0);
        GridMap.write(page, grid, "Orders sent, where there were " + was + ",", "the most of all others", values -> {
            final long sent = variants.variants().stream()
                    .filter(tried -> tried.parameters().entrySet().containsAll(values.entrySet()))
                    .mapToLong(tried -> tried.changed().placed())
                    .max()
                    .orElse(0);
            return new GridMap.Cell(number(sent, false), (double) (sent - was) / Math.max(1, most));
        });
        page.element("h2", "All").raw("<div class=\"scroll\"><table class=\"rows\">");
        final List<List<String>> rows = rows();
        for (int i = 0; i < rows.size(); i++) {
            final String element = i == 0 ? "th" : "td";
            page.raw("<tr>");
            rows.get(i).forEach(cell -> page.element(element, cell));
            page.raw("</tr>");
        }
        page.raw("</table></div>")
                .element("footer", Release.NAME + ". Times are UTC.")
                .raw("</body></html>\n");
        return page.toString();
    }
}
