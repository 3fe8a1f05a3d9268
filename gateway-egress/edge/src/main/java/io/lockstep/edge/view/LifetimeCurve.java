package io.lockstep.edge.view;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A value since its first sample, in a bounded number of points: the first, and the last of each interval. The interval doubles as needed. */
public final class LifetimeCurve {
    static final int MAX_POINTS = 1_000;

    public record Point(long timeNs, long units) {}

    record Stored(long intervalNs, List<Point> points) {}

    private final List<Point> points = new ArrayList<>();
    private long intervalNs = TimeUnit.SECONDS.toNanos(1);

    LifetimeCurve() {}

    LifetimeCurve(Stored stored) {
        intervalNs = stored.intervalNs;
        points.addAll(stored.points);
    }

    void onValue(long timeNs, long units) {
        add(new Point(timeNs, units));
        while (points.size() > MAX_POINTS) {
            final List<Point> finer = points();
            intervalNs *= 2;
            points.clear();
            finer.forEach(this::add);
        }
    }

    private void add(Point point) {
        if (points.size() > 1 && points.getLast().timeNs / intervalNs == point.timeNs / intervalNs) {
            points.removeLast();
        }
        points.add(point);
    }

    /** Oldest first. To be called between two log entries. */
    public List<Point> points() {
        return List.copyOf(points);
    }

    Stored stored() {
        return new Stored(intervalNs, points());
    }
}
