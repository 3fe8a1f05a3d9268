package io.lockstep.archivetools.history;

import io.lockstep.archivetools.history.ReplayIndex.Span;
import io.lockstep.archivetools.history.Waypoints.Waypoint;
import java.io.IOException;
import java.util.NavigableSet;
import java.util.function.Predicate;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * One log's spans in a {@link ReplayIndex}. They form a chain from each snapshot to the next, so an indexed state is the one that a replay
 * from the preceding snapshot would reach.
 */
public final class IndexedLog {
    /**
     * The result of {@link #build}.
     *
     * @param end the position from which a later call continues
     * @param spans the number of spans that cover the requested part of the log
     * @param added how many of them were missing
     * @param skippedBytes left out, because a state was too large or a snapshot was unreadable
     */
    public record Coverage(long end, int spans, int added, long skippedBytes) {}

    private final History history;
    private final ReplayIndex.Key key;
    private final ReplayIndex index;

    IndexedLog(History history, Waypoints.Log log, ReplayIndex index) throws IOException {
        this.history = history;
        key = index.key(log);
        this.index = index;
    }

    NavigableSet<Long> starts() {
        return index.starts(key);
    }

    /** Returns null unless a valid span begins at the position and ends within the readable log. */
    @Nullable
    Span read(long from) {
        final Span span = index.read(key, from);
        return span != null && span.end().position() <= history.end() ? span : null;
    }

    /** The latest stored state between a snapshot and a position that meets a condition. */
    @Nullable
    Waypoint latest(long snapshot, long limit, Predicate<Waypoint> condition) {
        for (final long from : starts().subSet(snapshot, true, Math.max(snapshot, limit), false)
                .descendingSet()) {
            final Span span = read(from);
            if (span != null && span.end().position() <= limit && condition.test(span.end())) {
                return span.end();
            }
        }
        return null;
    }

    /** Like {@link #latest}, but first adds the missing spans on the way. The condition must hold for a prefix of the log. */
    @Nullable
    Waypoint extend(long snapshot, long limit, Predicate<Waypoint> condition) throws IOException {
        Waypoint latest = latest(snapshot, limit, condition);
        final Chain chain = new Chain(snapshot, latest);
        while (chain.target() < limit && read(chain.position()) == null) {
            final Span span = chain.replay(chain.target());
            if (span == null) {
                break;
            }
            try {
                index.write(key, span);
            } catch (IOException _) {
                // A read-only or full disk only makes the next query slower.
            }
            if (span.end().position() > limit || !condition.test(span.end())) {
                break;
            }
            latest = span.end();
        }
        return latest;
    }

    /**
     * Adds every missing span from a position to the end of the log. The rest, which is shorter than a span, is left for a later call.
     *
     * @throws IOException if the log cannot be read, or the index cannot be written
     */
    public Coverage build(long from) throws IOException {
        Coverage total = new Coverage(from, 0, 0, 0);
        for (long snapshot = history.snapshotPosition(from);
                snapshot < history.end();
                snapshot = history.nextSnapshotPosition(snapshot)) {
            total = build(snapshot, total);
        }
        return total;
    }

    private Coverage build(long snapshot, Coverage before) throws IOException {
        final long next = history.nextSnapshotPosition(snapshot);
        final Chain chain = new Chain(snapshot, latest(snapshot, before.end(), _ -> true));
        int spans = before.spans();
        int added = before.added();
        while (chain.position() < next && Math.min(next, chain.target()) <= history.end()) {
            final Span stored = read(chain.position());
            if (stored == null) {
                final Span span = chain.replay(Math.min(next, chain.target()));
                if (span == null) {
                    final long end = Math.min(next, history.end());
                    return new Coverage(end, spans, added, before.skippedBytes() + end - chain.position());
                }
                index.write(key, span);
                added++;
            } else {
                chain.skip(stored);
            }
            spans++;
        }
        return new Coverage(chain.position(), spans, added, before.skippedBytes());
    }

    /** Moves along the spans that follow a snapshot, and starts an engine only for those that it replays. */
    private final class Chain {
        private final long snapshot;
        private final LongHashSet orderIds = new LongHashSet();
        private @Nullable Waypoint state;
        private @Nullable Playhead engine;

        /** @param state null begins at the snapshot */
        Chain(long snapshot, @Nullable Waypoint state) {
            this.snapshot = snapshot;
            this.state = state;
        }

        long position() {
            return state == null ? snapshot : state.position();
        }

        /** Where the next span ends, unless a snapshot comes first. */
        long target() {
            return position() + index.spanLength(state);
        }

        void skip(Span span) {
            state = span.end();
            engine = null;
        }

        /** Returns null if the snapshot is unreadable, or the state is too large to store. */
        @Nullable
        Span replay(long target) throws IOException {
            final long from = position();
            if (engine == null) {
                final Watcher watcher = index.mentionWatcher(orderIds::add);
                engine = state == null ? history.atSnapshot(snapshot, watcher) : history.begin(state, watcher);
            }
            orderIds.clear();
            if (engine == null || Waypoints.isTooLarge(engine)) {
                return null;
            }
            engine.moveTo(target);
            if (engine.position() <= from || Waypoints.isTooLarge(engine)) {
                return null;
            }
            state = Waypoint.of(key.log(), engine);
            return new Span(
                    from, state, orderIds.stream().mapToLong(id -> id).sorted().toArray());
        }
    }
}
