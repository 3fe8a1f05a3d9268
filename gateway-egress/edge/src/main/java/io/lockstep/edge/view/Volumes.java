package io.lockstep.edge.view;

import io.lockstep.edge.store.Table;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The traded volume of an instrument, by second for an hour and by minute for three days, as {@link Bars} keeps its prices. */
public final class Volumes {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int SECONDS = 3_600;
    private static final int MINUTES = 3 * 24 * 60;

    /** The whole market's volume in an interval, and what this cell bought and sold. */
    public record Volume(long startNs, long marketLots, long boughtLots, long soldLots) {
        private Volume plus(Volume other) {
            return new Volume(
                    startNs, marketLots + other.marketLots, boughtLots + other.boughtLots, soldLots + other.soldLots);
        }
    }

    private final TreeMap<Long, Volume> seconds = new TreeMap<>();
    private final TreeMap<Long, Volume> minutes = new TreeMap<>();

    synchronized void onTrade(long timeNs, long lots) {
        add(new Volume(timeNs, lots, 0, 0));
    }

    synchronized void onFill(long timeNs, boolean isBuy, long lots) {
        add(new Volume(timeNs, 0, isBuy ? lots : 0, isBuy ? 0 : lots));
    }

    private void add(Volume volume) {
        add(seconds, SECOND_NS, SECONDS, volume);
        add(minutes, MINUTE_NS, MINUTES, volume);
    }

    private static void add(NavigableMap<Long, Volume> intervals, long lengthNs, int max, Volume volume) {
        final long startNs = volume.startNs() - volume.startNs() % lengthNs;
        intervals.merge(startNs, new Volume(startNs, 0, 0, 0).plus(volume), Volume::plus);
        if (intervals.size() > max) {
            intervals.pollFirstEntry();
        }
    }

    /** The latest intervals of this length that have volume, the oldest first. */
    public synchronized List<Volume> latest(long lengthNs, int max) {
        final TreeMap<Long, Volume> joined = new TreeMap<>();
        (lengthNs % MINUTE_NS == 0 ? minutes : seconds).values().forEach(volume -> add(joined, lengthNs, max, volume));
        return List.copyOf(joined.values());
    }

    /** The seconds are not saved. */
    synchronized void save(Table<long[][]> table) {
        HourlyRows.save(
                table, minutes.sequencedValues(), v -> new long[] {v.startNs, v.marketLots, v.boughtLots, v.soldLots});
    }

    synchronized void restore(Table<long[][]> table) {
        final List<Volume> stored = HourlyRows.load(table, MINUTES, n -> new Volume(n[0], n[1], n[2], n[3]));
        minutes.clear();
        stored.forEach(volume -> minutes.put(volume.startNs, volume));
    }
}
