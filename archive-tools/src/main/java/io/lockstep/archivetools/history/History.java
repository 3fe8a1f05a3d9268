package io.lockstep.archivetools.history;

import io.lockstep.archivetools.history.ReplayIndex.Span;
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
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A member's log, as far as it is committed: the engine can be put anywhere in it, and comes to what it was there. Nothing is
 * changed, and the member may be running.
 */
public final class History {
    /** The number of bytes that are replayed between two checks whether an order's history is complete. */
    private static final long STRIDE = 1 << 20;

    private final Path archive;
    private final long end;
    private final KeptStrategies strategies;
    private final List<Snapshot> snapshots;
    private final Waypoints waypoints;
    private final Waypoints.Log log;
    private LongConsumer progress = position -> {};
    private @Nullable IndexedLog index;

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

    /**
     * Prepares a new engine for a replay of all that is left of a log: if its beginning is gone, loads its first snapshot.
     *
     * @return the position at which the replay starts
     */
    public static long loadStart(Path archive, Replay replay) throws IOException {
        final long begin = SegmentFiles.find(archive).getFirst().begin();
        if (begin == 0) {
            return 0;
        }
        final Snapshot first = Snapshot.find(archive).reversed().stream()
                .filter(Snapshot::isOfLog)
                .findFirst()
                .orElse(null);
        if (first == null || !first.load(replay)) {
            throw new IOException("the log in " + archive + " begins at position " + begin
                    + ", and its first snapshot is missing or damaged");
        }
        return first.position();
    }

    /** Is told now and then how far a long replay has come. */
    public void onProgress(LongConsumer listener) {
        progress = listener;
    }

    /** Lets queries read and extend an index. */
    public IndexedLog useIndex(ReplayIndex newIndex) throws IOException {
        index = new IndexedLog(this, log, newIndex);
        return index;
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
                .filter(snapshot -> snapshot.position() <= position && snapshot.isOfLog())
                .findFirst()
                .orElse(null);
    }

    /** The position of the latest snapshot up to a position, or 0. */
    long snapshotPosition(long position) {
        final Snapshot latest = snapshot(position);
        return latest == null ? 0 : latest.position();
    }

    /** The position of the first snapshot after a position, or {@link Long#MAX_VALUE}. */
    long nextSnapshotPosition(long position) {
        return snapshots.reversed().stream()
                .filter(snapshot -> snapshot.position() > position && snapshot.isOfLog())
                .mapToLong(Snapshot::position)
                .findFirst()
                .orElse(Long.MAX_VALUE);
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
        final Waypoint state =
                index == null ? null : index.extend(snapshotPosition(position), Math.min(position, end), _ -> true);
        return state == null ? before(position, watcher) : begin(state, watcher);
    }

    /** Like {@link #near}, but without adding to the index. */
    public Playhead nearIfIndexed(long position, Watcher watcher) throws IOException {
        final Waypoint state = index == null ? null : index.latest(snapshotPosition(position), position, _ -> true);
        return state == null ? before(position, watcher) : begin(state, watcher);
    }

    /** An engine at exactly this snapshot, or at position 0. Returns null if that cannot be read. */
    @Nullable
    Playhead atSnapshot(long position, Watcher watcher) throws IOException {
        final Snapshot snapshot = snapshot(position);
        final Replay replay = replay(watcher);
        final boolean isLoaded =
                snapshot == null ? SegmentFiles.find(archive).getFirst().begin() == 0 : snapshot.load(replay);
        return isLoaded ? playhead(position, replay, watcher) : null;
    }

    private static boolean isBehind(Snapshot snapshot, @Nullable Waypoint waypoint) {
        return waypoint == null || snapshot.position() > waypoint.position();
    }

    private Playhead playhead(long position, Replay replay, Watcher watcher) throws IOException {
        return new Playhead(
                LogReader.behind(position, archive, true), replay, watcher, progress, at -> waypoints.pass(log, at));
    }

    Playhead begin(@Nullable Waypoint waypoint, Watcher watcher) throws IOException {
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

    /**
     * An engine at the latest known state from before an order was proposed.
     *
     * @param beforeNs a state between snapshots is used only if it is older than this
     */
    public Playhead beforeOrder(long orderId, long beforeNs, Watcher watcher) throws IOException {
        final Predicate<Waypoint> isEarlier = each -> each.nextOrderId() <= orderId && each.timeNs() < beforeNs;
        final Playhead start = beforeOrder(orderId, waypoints.latest(log, isEarlier), watcher);
        final long limit = Math.min(end, nextSnapshotPosition(start.position()));
        final Waypoint state =
                index == null ? null : index.extend(snapshotPosition(start.position()), limit, isEarlier);
        return state == null || state.position() <= start.position() ? start : begin(state, watcher);
    }

    private Playhead beforeOrder(long orderId, @Nullable Waypoint waypoint, Watcher watcher) throws IOException {
        final List<Snapshot> nearer = snapshots.stream()
                .filter(snapshot -> isBehind(snapshot, waypoint))
                .toList();
        int later = 0;
        int earlier = nearer.size(); // the latest comes first
        while (later < earlier) {
            // The search widens from the latest snapshot, so a recent order costs the same in a log of any age.
            final int middle = Math.min(2 * later, (later + earlier) >>> 1);
            final Playhead at = before(nearer.get(middle).position(), new Watcher() {});
            if (at.state().orders().nextOrderId() <= orderId) {
                earlier = middle;
            } else {
                later = middle + 1;
            }
        }
        return later < nearer.size() ? before(nearer.get(later).position(), watcher) : begin(waypoint, watcher);
    }

    /**
     * Replays towards the end of the log, and skips the indexed spans after an order that do not mention it. After a gap, the watcher's
     * {@link Watcher#onBegin} is called again.
     *
     * @param start was created with this watcher
     * @param isComplete takes the log's time, and ends the replay
     */
    public void followOrder(long orderId, Playhead start, Watcher watcher, LongPredicate isComplete)
            throws IOException {
        final NavigableSet<Long> spanStarts = index == null ? new TreeSet<>() : index.starts();
        Playhead at = start;
        while (at.position() < end && !isComplete.test(at.timeNs())) {
            Waypoint skipped = null;
            // The entries before an order can contain the signals that explain it.
            final boolean maySkip = at.state().orders().nextOrderId() > orderId && spanStarts.contains(at.position());
            for (Span span = maySkip ? span(at.position()) : null;
                    span != null && !span.mentions(orderId);
                    span = span(span.end().position())) {
                skipped = span.end();
                if (isComplete.test(skipped.timeNs())) {
                    return;
                }
            }
            at = skipped == null ? at : begin(skipped, watcher);
            final long from = at.position();
            final long nextSpan = Objects.requireNonNullElse(spanStarts.higher(from), end);
            at.moveTo(Math.min(Math.min(end, nextSpan), from + STRIDE));
            if (at.position() == from) {
                return;
            }
        }
    }

    private @Nullable Span span(long from) {
        return index == null ? null : index.read(from);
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
