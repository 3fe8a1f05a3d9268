package io.lockstep.backtest.page;

import io.lockstep.archivetools.figures.Words;
import io.lockstep.archivetools.grid.Grid;
import io.lockstep.archivetools.metrics.Metric;
import io.lockstep.archivetools.page.HeatMap;
import io.lockstep.archivetools.page.HtmlPage;
import io.lockstep.archivetools.page.HtmlTable;
import io.lockstep.archivetools.page.HtmlView;
import io.lockstep.backtest.report.SearchSummary;
import io.lockstep.backtest.search.Search;
import io.lockstep.backtest.search.Trial;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A search as an HTML page: a heat map of the ranking metric, and a table of the combinations.
 *
 * @param command reproduces the search
 */
public record SearchPage(Search search, String command) implements HtmlView {
    private static final int MAX_ROWS = 1_000;

    public static String of(Search search, String command) {
        final List<String> names =
                search.grid().axes().stream().map(Grid.Axis::name).toList();
        return new HtmlPage(
                        "Parameter search: " + String.join(", ", names),
                        SearchSummary.scope(search) + ", " + Words.span(search.fromNs(), search.toNs()),
                        new SearchPage(search, command))
                .html();
    }

    @Override
    public String template() {
        return "backtest/search.jte";
    }

    /** Shows only the values that were tried, and nothing for a sample of a grid that is too fine to draw. */
    public @Nullable HeatMap heatMap() {
        final Grid tried =
                new Grid(search.grid().axes().stream().map(this::tried).toList(), Map.of());
        final Grid drawn = new Grid(tried.axes().stream().limit(2).toList(), Map.of());
        if (drawn.isLargerThan(Grid.MOST)) {
            return null;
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
        return new HeatMap(tried, title, "best over the other parameters", values -> {
            final Trial trial = best.get(key(values));
            return trial == null || trial.halted()
                    ? new HeatMap.Cell(trial == null ? "" : "halted", 0)
                    : new HeatMap.Cell(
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

    public HtmlTable table() {
        return HtmlTable.of(
                search.trials().size() > MAX_ROWS ? "The best " + MAX_ROWS : "All combinations, best first",
                SearchSummary.headings(search),
                search.trials().stream()
                        .limit(MAX_ROWS)
                        .map(trial -> SearchSummary.cells(search, trial))
                        .toList());
    }
}
