package io.lockstep.archivetools.history;

import io.lockstep.archivetools.history.Waypoints.Waypoint;
import io.lockstep.archivetools.log.CellLogs;
import io.lockstep.archivetools.log.LogReader;
import io.lockstep.archivetools.log.MemberDirectories;
import io.lockstep.archivetools.log.MemberLog;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.strategies.KeptStrategies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A member's log, as far as it is committed: the engine can be put anywhere in it, and comes to what it was there. Nothing is
 * changed, and the member may be running.
 */
public final class History {
    private final Path archive;
    private final long end;
    private final KeptStrategies strategies;
    private final List<Snapshot> snapshots;
    private final Waypoints waypoints;
    private final Waypoints.Log log;
    private LongConsumer progress = position -> {};
    private @Nullable ReplayIndex index;

    /** @param end up to where the log can be read */
    public History(Path archive, long end) throws IOException {
        this(archive, end, Waypoints.SHARED);
    }

    History(Path archive, long end, Waypoints waypoints) throws IOException {
        this.archive = archive;
        this.end = end;
        this.waypoints = waypoints;
        log = Waypoints.Log.of(archive);
        strategies = KeptStrategies.besideArchive(archive);
        snapshots = Snapshot.find(archive);
    }

    /**
     * Looks at the logs as they are now.
     *
     * @param dataDir a member's directory, or what holds node-0, node-1, …
     * @param member whose log; null is the first that is not behind the others
     * @throws IOException that says what is missing
     */
    public static History open(Path dataDir, @Nullable Integer member) throws IOException {
        final Map<Integer, Path> directories = MemberDirectories.find(dataDir);
        if (member != null && !directories.containsKey(member)) {
            throw new IOException(
                    "no member " + member + " in " + dataDir + ": it contains the members " + directories.keySet());
        }
        final CellLogs cell = new CellLogs(directories);
        final MemberLog log = cell.require(member);
        return new History(log.directory().resolve("archive"), committed(cell, log));
    }

    /** What a majority has. Where the others' logs are not here, or cannot be read, all that there is. */
    private static long committed(CellLogs cell, MemberLog log) {
        final long majority = cell.majorityHas(MemberLog::writtenEnd);
        return majority == 0 && !log.isRunning() ? log.writtenEnd() : Math.min(log.writtenEnd(), majority);
    }

    /** Is told now and then how far a long replay has come. */
    public void onProgress(LongConsumer listener) {
        progress = listener;
    }

    /** Lets {@link #near} and {@link #at} read and extend an index. */
    public void useIndex(ReplayIndex newIndex) {
        index = newIndex;
    }

    public Path archive() {
        return archive;
    }

    /** Up to where the log can be read. */
    public long end() {
        return end;
    }

    /** The latest snapshot up to a position; null is the beginning of the log. */
    @Nullable
    Snapshot snapshot(long position) {
        return snapshots.stream()
                .filter(snapshot -> snapshot.position() <= position)
                .findFirst()
                .orElse(null);
    }

    /** The position of the snapshot before the one from which a replay to this position would begin; 0 if there is none. */
    long previousSnapshot(long position) {
        final Snapshot latest = snapshot(position);
        final Snapshot previous = latest == null ? null : snapshot(latest.position() - 1);
        return previous == null ? 0 : previous.position();
    }

    /**
     * An engine that stands at the latest snapshot up to a position, or where an earlier question has come to; where there is neither, at
     * the beginning of the log.
     */
    public Playhead before(long position, Watcher watcher) throws IOException {
        final Waypoint waypoint = waypoints.latest(log, each -> each.position() <= position);
        for (final Snapshot snapshot : snapshots) {
            if (snapshot.position() <= position && isBehind(snapshot, waypoint)) {
                final Replay replay = replay(watcher);
                if (snapshot.load(replay)) {
                    return playhead(snapshot.position(), replay, watcher);
                }
            }
        }
        return begin(waypoint, watcher);
    }

    /** Like {@link #before}, but it may start later, at a state from the index. The watcher must not need the entries in between. */
    public Playhead near(long position, Watcher watcher) throws IOException {
        final Snapshot snapshot = snapshot(position);
        final ReplayIndex states = index;
        if (states == null || position - (snapshot == null ? 0 : snapshot.position()) <= states.spacing()) {
            return before(position, watcher);
        }
        final Waypoint latest = extend(states, Math.min(position, end));
        return latest == null ? before(position, watcher) : begin(latest, watcher);
    }

    /** Adds the states that the index lacks before a position, and returns the last one. */
    private @Nullable Waypoint extend(ReplayIndex states, long position) throws IOException {
        final Playhead start = before(position, new Watcher() {});
        final long base = start.position();
        Waypoint latest = states.latest(log, base, position);
        final Playhead at = latest == null ? start : begin(latest, new Watcher() {});
        for (long next = at.position() + states.spacing(); next < position; next += states.spacing()) {
            if (!at.moveTo(next) || at.position() >= position || Waypoints.isTooLarge(at)) {
                break;
            }
            latest = Waypoint.of(log, at);
            states.write(base, latest);
        }
        return latest;
    }

    private static boolean isBehind(Snapshot snapshot, @Nullable Waypoint waypoint) {
        return waypoint == null || snapshot.position() > waypoint.position();
    }

    private Playhead playhead(long position, Replay replay, Watcher watcher) throws IOException {
        return new Playhead(
                LogReader.behind(position, archive, true), replay, watcher, progress, at -> waypoints.pass(log, at));
    }

    private Playhead begin(@Nullable Waypoint waypoint, Watcher watcher) throws IOException {
        if (waypoint == null) {
            return begin(watcher);
        }
        final Replay replay = replay(watcher);
        replay.restore(waypoint.engine());
        return playhead(waypoint.position(), replay, watcher).behind(waypoint);
    }

    /** At the beginning of the log; where that is no longer there, at the first snapshot. */
    private Playhead begin(Watcher watcher) throws IOException {
        final long first = SegmentFiles.find(archive).getFirst().begin();
        for (final Snapshot snapshot : first == 0 ? List.<Snapshot>of() : snapshots.reversed()) {
            final Replay replay = replay(watcher);
            if (snapshot.load(replay)) {
                return playhead(snapshot.position(), replay, watcher);
            }
        }
        return playhead(0, replay(watcher), watcher);
    }

    /** The same for an order: at the latest that is known from before it was proposed. */
    public Playhead beforeOrder(long orderId, Watcher watcher) throws IOException {
        final Waypoint waypoint = waypoints.latest(log, each -> each.nextOrderId() <= orderId);
        final List<Snapshot> nearer = snapshots.stream()
                .filter(snapshot -> isBehind(snapshot, waypoint))
                .toList();
        int later = 0;
        int earlier = nearer.size(); // the latest comes first
        while (later < earlier) {
            final int middle = (later + earlier) >>> 1;
            final Playhead at = before(nearer.get(middle).position(), new Watcher() {});
            if (at.state().orders().nextOrderId() <= orderId) {
                earlier = middle;
            } else {
                later = middle + 1;
            }
        }
        return later < nearer.size() ? before(nearer.get(later).position(), watcher) : begin(waypoint, watcher);
    }

    /** An engine that stands at a position, just behind an entry. */
    public Playhead at(long position, Watcher watcher) throws IOException {
        final Playhead playhead = near(position, watcher);
        playhead.moveTo(position);
        return playhead;
    }

    private Replay replay(Watcher watcher) {
        return new Replay(strategies, watcher::onOutput, (position, timeNs, hash) -> {});
    }
}
