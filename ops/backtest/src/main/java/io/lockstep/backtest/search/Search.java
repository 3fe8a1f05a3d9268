package io.lockstep.backtest.search;

import io.lockstep.archivetools.grid.Cores;
import io.lockstep.archivetools.grid.Grid;
import io.lockstep.archivetools.metrics.Metric;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.Plan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The backtests of all combinations of a parameter grid, or of a random sample of them.
 *
 * @param asset the reporting asset
 * @param trials the best first
 * @param chance the deflated Sharpe ratio of the best; null if there are too few returns
 * @param warnings about halted trials, the best trial and the data
 */
public record Search(
        String asset,
        long fromNs,
        long toNs,
        Options options,
        List<Trial> trials,
        Forward forward,
        @Nullable Chance chance,
        List<String> warnings) {
    /** The heap that one backtest needs. */
    public static final long BYTES_EACH = 10 << 20;

    /**
     * What is searched.
     *
     * @param sample the number of combinations that are tried; all if the grid has no more
     * @param seed of the sample
     */
    public record Options(Grid grid, Metric rankBy, int sample, long seed) {
        /** The whole grid, ranked by profit. */
        public static Options of(Grid grid) {
            return new Options(grid, Metric.PROFIT, Grid.MOST, 0);
        }

        public List<Map<String, String>> combinations() {
            return grid.sample(sample, seed);
        }

        public boolean isSampled() {
            return grid.isLargerThan(sample);
        }
    }

    /** Called from all threads. */
    @FunctionalInterface
    public interface Progress {
        /** @param done completed backtests, plus the completed fractions of those that are running */
        void on(double done, int all);
    }

    /** A result is reduced to this at once, because thousands of them would not fit into memory. */
    private record Finished(Trial trial, String asset, long fromNs, long toNs) {}

    /**
     * Runs the backtests. The market is read once.
     *
     * @param plan what all combinations have in common
     */
    public static Search run(
            PastMarket market, Plan plan, Options options, Backtest.Span span, int threads, Progress progress)
            throws IOException {
        return merge(options, List.of(runPart(market, plan, options, span, threads, progress, 0, 1)));
    }

    /** Runs every {@code count}-th combination, beginning with number {@code index}. */
    public static SearchPart runPart(
            PastMarket market,
            Plan plan,
            Options options,
            Backtest.Span span,
            int threads,
            Progress progress,
            int index,
            int count)
            throws IOException {
        final List<Map<String, String>> combinations = options.combinations();
        final int size = Math.ceilDiv(combinations.size() - index, count);
        final Tally tally = new Tally(size, progress);
        final List<Finished> finished;
        final Map<String, String> digests;
        try (StepCache cache = new StepCache(market, span.toNs())) {
            final PastMarket cached = new CachedMarket(market, cache);
            final Cores.Work<Finished> backtest = (number, _) -> {
                final Map<String, String> values = combinations.get(index + number * count);
                final Result result = Backtest.play(
                                cached,
                                List.of(plan.with(values)),
                                span,
                                _ -> {},
                                (_, _, part) -> tally.set(number, part))
                        .getFirst();
                tally.set(number, 1);
                return new Finished(
                        Trial.of(index + number * count, values, result),
                        result.asset(),
                        result.fromNs(),
                        result.toNs());
            };
            finished = Cores.share(size, threads, 1, backtest, (_, _) -> {});
            digests = count == 1 ? Map.of() : Map.of("market data", cache.digest(), "strategy jar", kinds(plan));
        }
        final Finished last = finished.getLast();
        return new SearchPart(
                index,
                count,
                last.asset,
                last.fromNs,
                last.toNs,
                finished.stream().map(Finished::trial).toList(),
                market.warnings(),
                digests);
    }

    /** The kind of a jar's strategy includes the jar's digest. */
    private static String kinds(Plan plan) {
        return plan.cell().strategies().stream()
                .map(strategy -> strategy.kind())
                .toList()
                .toString();
    }

    /** The result does not depend on how the search was split. */
    public static Search merge(Options options, List<SearchPart> parts) {
        final List<Trial> trials = new ArrayList<>();
        parts.forEach(part -> trials.addAll(part.trials()));
        trials.sort(Comparator.comparingInt(Trial::number));
        final Forward forward = Forward.of(trials);
        trials.sort(bestFirst(options.rankBy));
        final SearchPart last = Collections.max(
                parts, Comparator.comparingInt(part -> part.trials().getLast().number()));
        return new Search(
                last.asset(),
                last.fromNs(),
                last.toNs(),
                options,
                trials,
                forward,
                Chance.of(trials, trials.getFirst()),
                warnings(trials, last.warnings()));
    }

    private static List<String> warnings(List<Trial> trials, List<String> ofData) {
        final List<String> warnings = new ArrayList<>();
        final List<Trial> halted = trials.stream().filter(Trial::halted).toList();
        if (!halted.isEmpty()) {
            warnings.add("halted and ranked last: " + halted.size() + " of " + trials.size() + " combinations. With "
                    + halted.getFirst().values() + ", "
                    + halted.getFirst().warnings().getFirst());
        }
        trials.getFirst().warnings().forEach(warning -> warnings.add("in the best combination, " + warning));
        warnings.addAll(ofData);
        return warnings;
    }

    /** Halted trials rank last. Before them comes an undefined value, and a combination without fills where less is better, or it would always win. */
    static Comparator<Trial> bestFirst(Metric metric) {
        final int sign = metric.isHigherBetter() ? -1 : 1;
        return Comparator.comparing(Trial::halted)
                .thenComparing((Trial trial) -> Double.isNaN(trial.metric(metric)) || (sign > 0 && trial.fills() == 0))
                .thenComparingDouble(trial -> sign * trial.metric(metric))
                .thenComparing(Comparator.comparingLong(Trial::profitUnits).reversed())
                .thenComparingInt(Trial::number);
    }

    public Grid grid() {
        return options.grid;
    }

    /** Adds up the progress of all backtests. */
    private static final class Tally {
        private final double[] parts;
        private final Progress progress;
        private double done;

        private Tally(int all, Progress progress) {
            this.parts = new double[all];
            this.progress = progress;
        }

        /** @param part negative if it is unknown */
        private synchronized void set(int number, double part) {
            done += Math.max(0, part) - parts[number];
            parts[number] = Math.max(0, part);
            progress.on(done, parts.length);
        }
    }
}
