package io.lockstep.backtest.page;

import io.lockstep.archivetools.grid.Grid;
import io.lockstep.archivetools.page.GridMap;
import io.lockstep.archivetools.page.Html;
import io.lockstep.archivetools.page.PageHead;
import io.lockstep.backtest.report.SearchSummary;
import io.lockstep.backtest.report.Words;
import io.lockstep.backtest.result.Metric;
import io.lockstep.backtest.search.Search;
import io.lockstep.backtest.search.Trial;
import io.lockstep.codecs.Release;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A search as an HTML page: a heat map of the ranking metric, and a table of the combinations. */
public final class SearchPage {
    private static final int MAX_ROWS = 1_000;

    private final Search search;
    private final Html page = new Html();

    private SearchPage(Search search) {
        this.search = search;
    }

    /** @param command reproduces the search */
    public static String of(Search search, String command) {
        final SearchPage page = new SearchPage(search);
        page.begin();
        page.map();
        page.table();
        page.end(command);
        return page.page.toString();
    }

    private void begin() {
        final List<String> names =
                search.grid().axes().stream().map(Grid.Axis::name).toList();
        PageHead.write(
                page,
                "Parameter search: " + String.join(", ", names),
                SearchSummary.scope(search) + ", " + Words.span(search.fromNs(), search.toNs()));
        page.raw("<ul>");
        SearchSummary.caveats(search).forEach(line -> page.element("li", line));
        page.raw("</ul>");
    }

    /** Shows only the values that were tried, and nothing for a sample of a grid that is too fine to draw. */
    private void map() {
        final Grid tried =
                new Grid(search.grid().axes().stream().map(this::tried).toList(), Map.of());
        final Grid drawn = new Grid(tried.axes().stream().limit(2).toList(), Map.of());
        if (drawn.isLargerThan(Grid.MOST)) {
            return;
        }
        final Metric metric = search.options().rankBy();
        final Map<List<String>, Trial> best = new HashMap<>();
        search.trials().forEach(trial -> best.putIfAbsent(key(trial.values()), trial));
        final double largest = best.values().stream()
                .mapToDouble(trial -> Math.abs(score(metric, trial)))
                .filter(score -> score > 0 && Double.isFinite(score))
                .max()
                .orElse(1);
        final String title = metric == Metric.PROFIT ? "Profit" : metric.key();
        GridMap.write(page, tried, title, "best over the other parameters", values -> {
            final Trial trial = best.get(key(values));
            return trial == null
                    ? new GridMap.Cell("", 0)
                    : new GridMap.Cell(
                            SearchSummary.text(metric, trial), Math.clamp(score(metric, trial) / largest, -1, 1));
        });
    }

    private Grid.Axis tried(Grid.Axis axis) {
        final Set<String> tried = new HashSet<>();
        search.trials().forEach(trial -> tried.add(trial.values().get(axis.name())));
        return new Grid.Axis(
                axis.name(), axis.values().stream().filter(tried::contains).toList());
    }

    /** The values of the first two parameters. */
    private static List<String> key(Map<String, String> values) {
        return values.values().stream().limit(2).toList();
    }

    /** Positive for a good value, negative for a bad one. */
    private static double score(Metric metric, Trial trial) {
        final double value = trial.metric(metric) - (metric == Metric.PROFIT_FACTOR ? 1 : 0);
        return Double.isNaN(value) ? 0 : metric.isHigherBetter() ? value : -value;
    }

    private void table() {
        page.element("h2", search.trials().size() > MAX_ROWS ? "The best " + MAX_ROWS : "All combinations, best first")
                .raw("<div class=\"scroll\"><table class=\"rows\"><tr>");
        SearchSummary.headings(search).forEach(name -> page.element("th", name));
        page.raw("</tr>");
        search.trials().stream().limit(MAX_ROWS).forEach(trial -> {
            page.raw("<tr>");
            SearchSummary.cells(search, trial).forEach(cell -> page.element("td", cell));
            page.raw("</tr>");
        });
        page.raw("</table></div>");
    }

    private void end(String command) {
        page.element("h2", "Options of the best combination")
                .element("pre", SearchSummary.options(search.trials().getFirst().values()))
                .element("h2", "Reproduce this search")
                .element("pre", command)
                .element("footer", Release.NAME + ". Times are UTC.")
                .raw("</body></html>\n");
    }
}
