package io.lockstep.backtest.report;

import io.lockstep.archivetools.figures.Words;
import io.lockstep.archivetools.grid.Grid;
import io.lockstep.archivetools.metrics.Metric;
import io.lockstep.archivetools.text.TextTable;
import io.lockstep.backtest.search.Chance;
import io.lockstep.backtest.search.Search;
import io.lockstep.backtest.search.Trial;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The best combinations of a search as a table, with estimates of overfitting. */
public final class SearchSummary {
    private static final int MAX_ROWS = 10;
    private static final double SIGNIFICANT = 0.95;

    /** Any other metric gets a column if the search is ranked by it. */
    private static final List<Metric> COLUMNS =
            List.of(Metric.PROFIT, Metric.PROFIT_PART, Metric.DRAWDOWN_PART, Metric.SHARPE, Metric.TRADES);

    private SearchSummary() {}

    public static void print(Search search, PrintWriter out) {
        out.println(scope(search) + ", " + Words.span(search.fromNs(), search.toNs()));
        search.warnings().forEach(warning -> out.println("Warning: " + warning));
        out.println();
        final List<List<String>> rows = new ArrayList<>();
        rows.add(headings(search));
        search.trials().stream().limit(MAX_ROWS).forEach(trial -> rows.add(cells(search, trial)));
        TextTable.write(rows, search.grid().axes().size(), out::println);
        if (search.trials().size() > MAX_ROWS) {
            out.println("… and " + (search.trials().size() - MAX_ROWS) + " more: --report and --json list all");
        }
        out.println();
        caveats(search).forEach(out::println);
        out.flush();
    }

    /** How many combinations were tried, and how they are ranked. */
    public static String scope(Search search) {
        final Search.Options options = search.options();
        final String count = options.isSampled()
                ? " of " + search.grid().count() + " combinations (random sample, seed " + options.seed() + ")"
                : " combinations";
        return search.trials().size() + count + ", ranked by "
                + options.rankBy().key();
    }

    private static List<Metric> columns(Search search) {
        return Stream.concat(COLUMNS.stream(), Stream.of(search.options().rankBy()))
                .distinct()
                .toList();
    }

    /** The names of {@link #cells}. */
    public static List<String> headings(Search search) {
        final List<String> names = new ArrayList<>(
                search.grid().axes().stream().map(Grid.Axis::name).toList());
        for (final Metric metric : columns(search)) {
            names.add(
                    switch (metric) {
                        case PROFIT -> "profit, " + search.asset();
                        case PROFIT_PART -> "of capital";
                        case DRAWDOWN_PART -> "drawdown";
                        case DRAWDOWN -> "drawdown, " + search.asset();
                        case SHARPE -> "Sharpe";
                        default -> metric.key();
                    });
        }
        if (hasHalts(search)) {
            names.add("halted");
        }
        return names;
    }

    public static List<String> cells(Search search, Trial trial) {
        final List<String> cells = new ArrayList<>(trial.values().values());
        columns(search).forEach(metric -> cells.add(text(metric, trial)));
        return withHalt(search, trial, cells);
    }

    /** The same figures for a spreadsheet: plain numbers, percentages without their sign, and empty unless finite. */
    public static List<String> plainCells(Search search, Trial trial) {
        final List<String> cells = new ArrayList<>(trial.values().values());
        for (final Metric metric : columns(search)) {
            cells.add(text(metric, trial).replace('−', '-').replaceAll("[,+ %–∞]", ""));
        }
        return withHalt(search, trial, cells);
    }

    /** Halted trials rank last. */
    private static boolean hasHalts(Search search) {
        return search.trials().getLast().halted();
    }

    private static List<String> withHalt(Search search, Trial trial, List<String> cells) {
        if (hasHalts(search)) {
            cells.add(trial.halted() ? "yes" : "no");
        }
        return cells;
    }

    public static String text(Metric metric, Trial trial) {
        final double value = trial.metric(metric);
        return switch (metric) {
            case PROFIT -> Words.signed(trial.profitUnits());
            case EXPECTANCY -> Double.isNaN(value) ? Words.number(value) : Words.signed(Math.round(value * 1e8));
            case DRAWDOWN -> Words.signed(-Math.round(value * 1e8));
            case DRAWDOWN_PART -> Words.percent(-value);
            case PROFIT_PART, CAGR, WIN_RATE -> Words.percent(value);
            case TRADES -> Words.count((long) value);
            default -> value == Double.POSITIVE_INFINITY ? "∞" : Words.number(value);
        };
    }

    /** Reasons not to trust the best result. */
    public static List<String> caveats(Search search) {
        final List<String> lines = new ArrayList<>();
        final Chance chance = search.chance();
        if (search.trials().getFirst().fills() == 0) {
            lines.add("The best combination had no fills. Backtest it alone to see the reasons.");
        } else if (chance == null) {
            lines.add("Deflated Sharpe ratio: not available, because there are too few returns or combinations.");
        } else {
            lines.add("Deflated Sharpe ratio: " + Words.percent(chance.skill())
                    + ", the probability that the best combination beats the Sharpe ratio of "
                    + Words.number(chance.sharpe()) + " that the best of "
                    + search.trials().size() + " reaches by chance"
                    + (chance.skill() < SIGNIFICANT ? ". Validate it on other data before you trust it." : "."));
        }
        lines.add(
                "Walk-forward profit: " + Words.money(search.forward().profitUnits(), search.asset())
                        + " in the last four fifths of the period, each traded with the most profitable combination until then.");

        return lines;
    }

    /** The options that test one combination alone. */
    public static String options(Map<String, String> values) {
        return values.entrySet().stream()
                .map(each -> "--set " + each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(" "));
    }
}
