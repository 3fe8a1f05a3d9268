package io.lockstep.backtest.search;

import io.lockstep.archivetools.metrics.Equity;
import io.lockstep.archivetools.metrics.Metric;
import io.lockstep.archivetools.metrics.Returns;
import io.lockstep.archivetools.metrics.Series;
import io.lockstep.backtest.result.Result;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The figures of one combination. It is small, because a search keeps thousands.
 *
 * @param number its position among the combinations that were tried
 * @param values of the parameters that vary
 * @param returns null if the period is too short for statistics
 * @param partUnits the profit in each of {@link Forward#PARTS} equal parts of the period
 * @param haltedPart the part in which it was halted, if it was
 */
public record Trial(
        int number,
        Map<String, String> values,
        long profitUnits,
        long fills,
        Map<Metric, Double> metrics,
        @Nullable Returns returns,
        List<Long> partUnits,
        boolean halted,
        int haltedPart,
        List<String> warnings) {
    static Trial of(int number, Map<String, String> values, Result result) {
        final Equity equity = result.equity();
        final Map<Metric, Double> metrics = new EnumMap<>(Metric.class);
        for (final Metric metric : Metric.values()) {
            metrics.put(metric, metric.of(result));
        }
        return new Trial(
                number,
                values,
                equity.profitUnits(),
                result.dealing().fills(),
                metrics,
                equity.isLongEnough() ? equity.returns() : null,
                parts(result),
                result.isHalted(),
                (int) (Forward.PARTS
                        * (double) Math.max(0, result.haltedNs() - result.fromNs())
                        / (result.toNs() - result.fromNs())),
                result.warnings());
    }

    private static List<Long> parts(Result result) {
        final List<Long> parts = new ArrayList<>();
        final Series line = result.equity().line();
        long before = 0;
        int point = 0;
        for (int i = 1; i <= Forward.PARTS; i++) {
            final long endNs =
                    result.fromNs() + (long) ((double) (result.toNs() - result.fromNs()) * i / Forward.PARTS);
            long at = before;
            for (; point < line.size() && (line.timeNs(point) <= endNs || i == Forward.PARTS); point++) {
                at = (long) line.last(point);
            }
            parts.add(at - before);
            before = at;
        }
        return parts;
    }

    /** NaN if it is undefined. */
    public double metric(Metric metric) {
        return metrics.getOrDefault(metric, Double.NaN);
    }
}
