package io.lockstep.events.alerts;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Extrapolates the growth of tables from one sample a day. */
final class CapacityTrend {
    private static final int HORIZON_DAYS = 35;

    /** A shorter period would exaggerate the changes of a cell's first days. */
    private static final int MIN_DAYS = 7;

    private final Map<String, List<MonitorState.Usage>> samples;

    CapacityTrend(@Nullable Map<String, List<MonitorState.Usage>> restored) {
        samples = restored == null ? new TreeMap<>() : new TreeMap<>(restored);
    }

    /** Records a table's size, and returns the size to expect in five weeks. */
    long forecast(String table, int used, long nowNs) {
        final long today = TimeUnit.NANOSECONDS.toDays(nowNs);
        List<MonitorState.Usage> days = samples.getOrDefault(table, List.of());
        if (days.isEmpty() || days.getLast().epochDay() < today) {
            days = Stream.concat(
                            days.stream().skip(days.size() > HORIZON_DAYS ? 1 : 0),
                            Stream.of(new MonitorState.Usage(today, used)))
                    .toList();
            samples.put(table, days);
        }
        if (days.size() < 2) {
            return used;
        }
        // Neither the first day's configuration nor one later step, such as the first bot's id, is a trend.
        long largestStep = 0;
        for (int i = 2; i < days.size(); i++) {
            largestStep =
                    Math.max(largestStep, days.get(i).used() - days.get(i - 1).used());
        }
        final long growth = days.getLast().used() - days.get(1).used() - largestStep;
        return used
                + growth * HORIZON_DAYS / Math.max(MIN_DAYS, today - days.get(1).epochDay() - 1);
    }

    Map<String, List<MonitorState.Usage>> samples() {
        return new TreeMap<>(samples);
    }
}
