package io.lockstep.benchmarks.measure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.jspecify.annotations.Nullable;

/** Ratios of two builds' figures. Each round gives one pair of runs, so that a slow change in the machine's speed cancels out. */
public final class BuildComparison {
    private static final double TOLERATED_LOSS = 0.05;
    private static final double UPPER_QUANTILE = 0.975;
    private static final Set<String> COST_UNITS = Set.of("ns", "us", "µs", "ms", "s", "bytes", "MB", "cores");

    /** A line of {@code bench --json}. */
    public record Figure(String name, double value, String unit) {}

    /**
     * @param value the median of this build
     * @param against the median of the other build
     * @param ratio the geometric mean of the rounds' ratios; null if one of their figures is not positive
     * @param low with {@code high}, the ratio's 95% confidence interval
     * @param loss whether a rate has fallen, or a time or size has risen, significantly and by more than 5%
     */
    public record Row(
            String name,
            String unit,
            double value,
            double against,
            @Nullable Double ratio,
            @Nullable Double low,
            @Nullable Double high,
            boolean loss) {}

    private record Sample(double value, double against, String unit) {}

    private final Map<String, List<Sample>> samples = new LinkedHashMap<>();

    /** Ignores the figures that only one build has. */
    public void addRound(List<Figure> own, List<Figure> other) {
        for (Figure figure : own) {
            other.stream()
                    .filter(each -> each.name.equals(figure.name) && each.unit.equals(figure.unit))
                    .findFirst()
                    .ifPresent(each -> samples.computeIfAbsent(figure.name, _ -> new ArrayList<>())
                            .add(new Sample(significant(figure), significant(each), figure.unit)));
        }
    }

    /** A profiler's own allocations appear as a fraction of a byte. */
    private static double significant(Figure figure) {
        return figure.unit.equals("bytes") && figure.value < 1 ? 0 : figure.value;
    }

    public List<Row> rows() {
        return samples.entrySet().stream()
                .filter(each -> each.getValue().size() > 1)
                .map(each -> row(each.getKey(), each.getValue()))
                .toList();
    }

    private static Row row(String name, List<Sample> rounds) {
        final String unit = rounds.getFirst().unit;
        final double value =
                Median.of(rounds.stream().mapToDouble(Sample::value).toArray());
        final double against =
                Median.of(rounds.stream().mapToDouble(Sample::against).toArray());
        final int betterSign = unit.endsWith("/s") ? 1 : COST_UNITS.contains(unit) ? -1 : 0;
        if (rounds.stream().anyMatch(each -> each.value <= 0 || each.against <= 0)) {
            return new Row(
                    name,
                    unit,
                    value,
                    against,
                    null,
                    null,
                    null,
                    rounds.stream().allMatch(each -> betterSign * (each.value - each.against) < 0));
        }
        final SummaryStatistics logs = new SummaryStatistics();
        rounds.forEach(each -> logs.addValue(Math.log(each.value / each.against)));
        final double margin = new TDistribution(rounds.size() - 1.0).inverseCumulativeProbability(UPPER_QUANTILE)
                * Math.sqrt(logs.getVariance() / rounds.size());
        final double ratio = Math.exp(logs.getMean());
        final boolean isLoss = betterSign * (1 - ratio) > TOLERATED_LOSS && Math.abs(logs.getMean()) > margin;
        return new Row(name, unit, value, against, ratio, ratio / Math.exp(margin), ratio * Math.exp(margin), isLoss);
    }
}
