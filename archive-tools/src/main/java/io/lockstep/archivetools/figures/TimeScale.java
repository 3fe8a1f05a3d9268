package io.lockstep.archivetools.figures;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/** Times along the lower edge of a chart. */
record TimeScale(long fromNs, long toNs, double from, double to) {
    private static final long SECOND = 1_000_000_000L;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final int LABELS = 9;
    private static final long[] STEPS = {
        SECOND,
        5 * SECOND,
        15 * SECOND,
        30 * SECOND,
        MINUTE,
        2 * MINUTE,
        5 * MINUTE,
        10 * MINUTE,
        30 * MINUTE,
        HOUR,
        2 * HOUR,
        4 * HOUR,
        12 * HOUR,
        DAY,
        2 * DAY,
        7 * DAY,
        14 * DAY,
        30 * DAY,
        90 * DAY,
        365 * DAY,
        1_825 * DAY
    };

    /** A written time. */
    record Label(double at, String text) {}

    double at(long timeNs) {
        return from + (double) (timeNs - fromNs) / Math.max(1, toNs - fromNs) * (to - from);
    }

    private long step() {
        for (final long step : STEPS) {
            if ((toNs - fromNs) / step <= LABELS) {
                return step;
            }
        }
        return STEPS[STEPS.length - 1];
    }

    List<Label> labels() {
        final long step = step();
        final DateTimeFormatter format = DateTimeFormatter.ofPattern(
                        step >= DAY
                                ? "yyyy-MM-dd"
                                : step >= HOUR ? "MM-dd HH:mm" : step >= MINUTE ? "HH:mm" : "HH:mm:ss")
                .withZone(ZoneOffset.UTC);
        final List<Label> labels = new ArrayList<>();
        for (long time = Math.ceilDiv(fromNs, step) * step; time <= toNs; time += step) {
            labels.add(new Label(at(time), format.format(Instant.ofEpochSecond(0, time))));
        }
        return labels;
    }
}
