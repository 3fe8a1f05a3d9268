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
        String firstText,
        long firstNs,
        boolean isAscending,
        boolean isNewestFirst,
        long intervalNs,
        List<Long> allNs,
        TimeGrid grid) {
    /** One row with an odd time causes at most this many odd steps. */
    private static final int ODD_STEPS = 2;

    /** @param areCandles whether times that are slightly off the grid of a usual interval are moved onto it */
    static SampleTimes of(List<SampleRow> data, Columns columns, TimeText times, boolean areCandles) {
        final List<Long> stated = new ArrayList<>();
        String firstText = "";
        for (final SampleRow row : data) {
            final long time = timeNs(times, text(row, columns));
            if (time != TimeText.NONE) { // not a row of units, or a total
                firstText = stated.isEmpty() ? text(row, columns) : firstText;
                stated.add(time);
            }
        }
        final TimeGrid grid = areCandles ? TimeGrid.of(stated) : TimeGrid.NONE;
        final List<Long> all = stated.stream().map(grid::fit).toList();
        final NavigableMap<Long, Integer> steps = new TreeMap<>();
        int forward = 0;
        int back = 0;
        for (int i = 1; i < all.size(); i++) {
            final long step = all.get(i) - all.get(i - 1);
            if (step != 0) {
                steps.merge(Math.abs(step), 1, Integer::sum);
                forward += step > 0 ? 1 : 0;
                back += step > 0 ? 0 : 1;
            }
        }
        final long first = all.isEmpty() ? TimeText.NONE : all.getFirst();
        return new SampleTimes(firstText, first, back == 0, back > forward, intervalNs(steps), all, grid);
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
