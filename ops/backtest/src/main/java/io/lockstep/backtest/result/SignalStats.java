package io.lockstep.backtest.result;

import io.lockstep.statemachine.hosting.Relation;
import java.util.ArrayList;
import java.util.List;

/** The range of each signal that portfolio strategies recorded, and their first log lines. */
public final class SignalStats {
    private static final int MAX_LINES = 1_000;

    /** Names can be built at run time, without end. */
    private static final int MAX_NAMES = 32;

    /** @param symbol empty if the line concerns the whole portfolio */
    public record Line(long timeNs, String symbol, String message) {}

    private static final class Range {
        private final String name;
        private final Relation relation;
        private double min = Double.POSITIVE_INFINITY;
        private double max = Double.NEGATIVE_INFINITY;
        private double threshold;
        private long held;

        Range(String name, Relation relation) {
            this.name = name;
            this.relation = relation;
        }

        String text() {
            final String range =
                    min > max ? " was always NaN" : " was between " + Relation.text(min) + " and " + Relation.text(max);
            return name
                    + range
                    + (relation == Relation.NONE
                            ? ""
                            : ", and had to be " + relation.condition(threshold)
                                    + (held == 0 ? "" : ", which it was " + held + " times"));
        }
    }

    private final List<Range> ranges = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();
    private long lineCount;

    void add(String name, double value, Relation relation, double threshold) {
        for (int i = 0; i < MAX_NAMES; i++) {
            if (i == ranges.size()) {
                ranges.add(new Range(name, relation));
            }
            final Range range = ranges.get(i);
            if (range.relation == relation && range.name.equals(name)) {
                range.min = value < range.min ? value : range.min; // skips NaN, unlike Math.min
                range.max = value > range.max ? value : range.max;
                range.threshold = threshold;
                range.held += relation.holds(value, threshold) ? 1 : 0;
                return;
            }
        }
    }

    void log(long timeNs, String symbol, String message) {
        if (lineCount++ < MAX_LINES) {
            lines.add(new Line(timeNs, symbol, message));
        }
    }

    /** One sentence for each signal. */
    public List<String> ranges() {
        return ranges.stream().map(Range::text).toList();
    }

    /** The first 1,000. */
    public List<Line> lines() {
        return lines;
    }

    public long lineCount() {
        return lineCount;
    }
}
