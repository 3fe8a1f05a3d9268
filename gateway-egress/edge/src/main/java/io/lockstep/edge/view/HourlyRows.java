package io.lockstep.edge.view;

import io.lockstep.edge.store.Table;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Stores a series of minutes with one row for each hour. A minute is an array of numbers, of which the first is its start. */
final class HourlyRows {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private HourlyRows() {}

    /** Rewrites the last stored hour, adds the later ones, and removes those that the series has dropped. */
    static <T> void save(Table<long[][]> table, SequencedCollection<T> minutes, Function<T, long[]> numbers) {
        if (minutes.isEmpty()) {
            return;
        }
        final long storedHour = table.lastKey();
        final Map<Long, List<long[]>> hours = minutes.reversed().stream()
                .map(numbers)
                .takeWhile(minute -> minute[0] / HOUR_NS >= storedHour)
                .collect(Collectors.groupingBy(minute -> minute[0] / HOUR_NS, TreeMap::new, Collectors.toList()));
        hours.forEach(
                (hour, newestFirst) -> table.put(hour, newestFirst.reversed().toArray(long[][]::new)));
        table.removeBefore(numbers.apply(minutes.getFirst())[0] / HOUR_NS);
    }

    /** The latest minutes, oldest first. */
    static <T> List<T> load(Table<long[][]> table, int max, Function<long[], T> minute) {
        final List<T> all =
                table.all().stream().flatMap(Arrays::stream).map(minute).toList();
        return all.subList(Math.max(0, all.size() - max), all.size());
    }
}
