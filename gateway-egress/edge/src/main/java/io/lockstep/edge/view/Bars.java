package io.lockstep.edge.view;

import io.lockstep.edge.store.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Open, high, low and close of a value, by second for an hour and by minute for three days. The observer's thread writes it, and any
 * thread may read it.
 */
public final class Bars {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int SECONDS = 3_600;
    private static final int MINUTES = 3 * 24 * 60;

    /** An interval in which the value was known. */
    public record Bar(long startNs, long open, long high, long low, long close) {
        private Bar with(long value) {
            return new Bar(startNs, open, Math.max(high, value), Math.min(low, value), value);
        }

        private Bar and(Bar later) {
            return new Bar(startNs, open, Math.max(high, later.high), Math.min(low, later.low), later.close);
        }
    }

    private final ArrayDeque<Bar> seconds = new ArrayDeque<>();
    private final ArrayDeque<Bar> minutes = new ArrayDeque<>();

    synchronized void onValue(long timeNs, long value) {
        add(seconds, SECONDS, timeNs - timeNs % SECOND_NS, value);
        add(minutes, MINUTES, timeNs - timeNs % MINUTE_NS, value);
    }

    private static void add(ArrayDeque<Bar> bars, int most, long startNs, long value) {
        final Bar last = bars.peekLast();
        if (last != null && last.startNs() == startNs) {
            if (last.close() != value) {
                bars.removeLast();
                bars.addLast(last.with(value));
            }
            return;
        }
        bars.addLast(new Bar(startNs, value, value, value, value));
        if (bars.size() > most) {
            bars.removeFirst();
        }
    }

    /**
     * The latest bars, the oldest first.
     *
     * @param lengthNs whole seconds; from a minute on whole minutes
     */
    public synchronized List<Bar> latest(long lengthNs, int most) {
        final List<Bar> joined = new ArrayList<>();
        final Iterator<Bar> backwards = (lengthNs % MINUTE_NS == 0 ? minutes : seconds).descendingIterator();
        while (backwards.hasNext()) {
            final Bar bar = backwards.next();
            final long startNs = bar.startNs() - bar.startNs() % lengthNs;
            final Bar later = joined.isEmpty() ? null : joined.getLast();
            if (later != null && later.startNs() == startNs) {
                joined.set(
                        joined.size() - 1, new Bar(startNs, bar.open(), bar.high(), bar.low(), bar.close()).and(later));
            } else if (joined.size() < most) {
                joined.add(new Bar(startNs, bar.open(), bar.high(), bar.low(), bar.close()));
            } else {
                break;
            }
        }
        return joined.reversed();
    }

    /** Whether it has no bar that is younger than the period that it retains. */
    synchronized boolean isObsolete(long nowNs) {
        return minutes.isEmpty() || nowNs - minutes.getLast().startNs() > MINUTES * MINUTE_NS;
    }

    /** The seconds are not saved. */
    synchronized void save(Table<long[][]> table) {
        HourlyRows.save(table, minutes, bar -> new long[] {bar.startNs, bar.open, bar.high, bar.low, bar.close});
    }

    synchronized void restore(Table<long[][]> table) {
        final List<Bar> stored = HourlyRows.load(table, MINUTES, n -> new Bar(n[0], n[1], n[2], n[3], n[4]));
        minutes.clear();
        minutes.addAll(stored);
    }
}
