package io.lockstep.archivetools.verify;

import io.lockstep.archivetools.verify.MemberReplay.LiveReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The checkpoints of a log, and what members had reported of each. Their number has a limit, so that a log of years can be replayed in
 * the memory there is: all of the newest stay, and every second, fourth, eighth of the older ones. The hash is a chain, so a
 * difference that began at one that is gone is still there at the next one. Logs of different lengths have checkpoints in common.
 */
final class Checkpoints {
    static final int MOST = 1 << 16;
    static final int NEWEST = 1 << 10;

    /**
     * One of them.
     *
     * @param number counted from the log's beginning
     * @param hash to which the log replays
     */
    record Checkpoint(long number, long hash, List<LiveReport> reports) {}

    private final TreeMap<Long, Checkpoint> byPosition = new TreeMap<>();
    private long count;
    private long stride = 1;

    void add(long position, long hash) {
        byPosition.put(position, new Checkpoint(count, hash, new ArrayList<>(1)));
        count++;
        if (byPosition.size() > MOST) {
            thin();
        }
    }

    /**
     * Ignores the report of a checkpoint that is gone. None of the newest is, so a report between them shows that the member counted
     * other inputs. It is kept with the preceding checkpoint, whose hash contradicts it.
     */
    void add(LiveReport report) {
        final Map.Entry<Long, Checkpoint> entry = byPosition.floorEntry(report.position());
        if (entry != null && (entry.getKey() == report.position() || entry.getValue().number >= count - NEWEST)) {
            entry.getValue().reports.add(report);
        }
    }

    /** To half of them at least: then it is rarely done. */
    private void thin() {
        removeOld();
        while (byPosition.size() > MOST / 2) {
            stride *= 2;
            removeOld();
        }
    }

    private void removeOld() {
        byPosition
                .values()
                .removeIf(checkpoint -> checkpoint.number % stride != 0 && checkpoint.number < count - NEWEST);
    }

    /** By position. */
    Map<Long, Checkpoint> all() {
        return byPosition;
    }
}
