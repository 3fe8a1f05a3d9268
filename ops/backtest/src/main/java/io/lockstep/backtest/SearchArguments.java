package io.lockstep.backtest;

import io.lockstep.archivetools.grid.Grid;
import io.lockstep.archivetools.metrics.Metric;
import io.lockstep.backtest.search.Search;
import java.util.Arrays;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a parameter search. */
final class SearchArguments {
    private static final long DEFAULT_SEED = 1;

    @Option(
            names = "--rank-by",
            paramLabel = "METRIC",
            completionCandidates = MetricNames.class,
            description =
                    "Rank the combinations of a search by this metric: ${COMPLETION-CANDIDATES} (default: profit).")
    private @Nullable String rankBy;

    @Option(
            names = "--sample",
            paramLabel = "N",
            description = "Search only N combinations, chosen at random. Required for more than " + Grid.MOST
                    + " combinations.")
    private @Nullable Integer sample;

    @Option(names = "--seed", paramLabel = "N", description = "Seed of --sample (default: " + DEFAULT_SEED + ").")
    private @Nullable Long seed;

    static final class MetricNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(Metric.values()).map(Metric::key).iterator();
        }
    }

    /**
     * @return null if the grid has a single combination, and there is nothing to search
     * @throws IllegalArgumentException if the options do not fit the grid
     */
    Search.@Nullable Options options(Grid grid) {
        if (grid.axes().isEmpty()) {
            if (rankBy != null || sample != null || seed != null) {
                throw new IllegalArgumentException("--rank-by, --sample and --seed apply to a parameter search:"
                        + " give a parameter several values, for example --param NAME=10..50..10");
            }
            return null;
        }
        if (sample == null && grid.isLargerThan(Grid.MOST)) {
            throw new IllegalArgumentException("the grid has " + grid.count() + " combinations, but the limit is "
                    + Grid.MOST + ": use fewer values, or search a random part, for example with --sample 500");
        }
        if (sample == null && seed != null) {
            throw new IllegalArgumentException(
                    "--seed has no effect without --sample: add --sample N, or remove --seed");
        }
        if (sample != null && (sample < 1 || sample > Grid.MOST)) {
            throw new IllegalArgumentException("--sample must be between 1 and " + Grid.MOST + ", but is " + sample);
        }
        return new Search.Options(
                grid,
                rankBy == null ? Metric.PROFIT : metric(rankBy),
                sample == null ? Grid.MOST : sample,
                seed == null ? DEFAULT_SEED : seed);
    }

    /** Accepts profit-factor and profit_factor for profitFactor. */
    private static Metric metric(String name) {
        return Arrays.stream(Metric.values())
                .filter(metric -> metric.key().equalsIgnoreCase(name.replaceAll("[-_ ]", "")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "--rank-by " + name + " is not a metric: use one of " + String.join(", ", new MetricNames())));
    }
}
