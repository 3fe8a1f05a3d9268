package io.lockstep.marketfiles.text;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The times of the first rows of a table.
 *
 * @param firstText as the table writes it
 * @param isNewestFirst whether time goes back more often than forward
 * @param intervalNs the shortest regular step between two rows; 0 if all rows have the same time
 */
record SampleTimes(
        String firstText, long firstNs, boolean isAscending, boolean isNewestFirst, long intervalNs, List<Long> allNs) {
    /** One row with an odd time causes at most this many odd steps. */
    private static final int ODD_STEPS = 2;

    static SampleTimes of(List<SampleRow> data, Columns columns, TimeText times) {
        final NavigableMap<Long, Integer> steps = new TreeMap<>();
        final List<Long> all = new ArrayList<>();
        String firstText = "";
        long first = TimeText.NONE;
        long last = TimeText.NONE;
        int forward = 0;
        int back = 0;
        for (final SampleRow row : data) {
            final String text = text(row, columns);
            final long time = timeNs(times, text);
            if (time == TimeText.NONE) {
                continue; // a row of units, or a total
            }
            if (first == TimeText.NONE) {
                firstText = text;
                first = time;
            } else if (time != last) {
                steps.merge(Math.abs(time - last), 1, Integer::sum);
                forward += time > last ? 1 : 0;
                back += time > last ? 0 : 1;
            }
            last = time;
            all.add(time);
        }
        return new SampleTimes(firstText, first, back == 0, back > forward, intervalNs(steps), all);
    }

    /**
     * The shortest step, unless that is rare and a longer one is the rule: a candle that restarts after an outage, or a day that
     * daylight saving time shortens, must not change the length of all candles.
     *
     * @param steps how often each occurs
     */
    private static long intervalNs(NavigableMap<Long, Integer> steps) {
        final int all = steps.values().stream().mapToInt(Integer::intValue).sum();
        int shorter = 0;
        for (final Map.Entry<Long, Integer> step : steps.entrySet()) {
            if (shorter <= ODD_STEPS && 2 * step.getValue() > all && step.getValue() > 2 * ODD_STEPS) {
                return step.getKey();
            }
            shorter += step.getValue();
        }
        return steps.isEmpty() ? 0 : steps.firstKey();
    }

    static String text(SampleRow row, Columns columns) {
        if (columns.has(Column.DATE)) {
            return row.field(columns.place(Column.DATE)) + " " + row.field(columns.place(Column.CLOCK));
        }
        return row.field(columns.place(columns.has(Column.TIME) ? Column.TIME : Column.CLOSE_TIME));
    }

    /** {@link TimeText#NONE} if the text is not a time. */
    static long timeNs(TimeText times, String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        try {
            return times.parse(bytes, 0, bytes.length);
        } catch (IllegalArgumentException e) {
            return TimeText.NONE;
        }
    }
}
