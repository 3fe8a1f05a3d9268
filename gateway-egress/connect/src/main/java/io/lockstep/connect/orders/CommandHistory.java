package io.lockstep.connect.orders;

import io.lockstep.connect.runtime.StoredCursor;
import io.lockstep.events.Cursor;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.InputResult;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.statemachine.engine.session.Sources;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Follows the log for the commands of one source. The stream's thread writes, and the connector's thread reads. */
final class CommandHistory implements EventListener {
    /** A command whose intent does not reappear, because Kafka has deleted it, holds the cursor back no longer than this. */
    private static final long MAX_UNREPORTED_NS = TimeUnit.HOURS.toNanos(1);

    /** The log after an entry, with the source's last sequence number and current writer. */
    record Progress(String cell, long position, long timeNs, long lastSequence, long writerId) {}

    private record Logged(InputResult result, Progress previous, long seenNs) {}

    private final int sourceId;
    private final StreamStart start;
    private final Map<Long, Logged> byWriterId = new ConcurrentHashMap<>();
    private @Nullable EventContext context;
    private volatile Progress progress;

    CommandHistory(int sourceId, StreamStart start) {
        this.sourceId = sourceId;
        this.start = start;
        progress = new Progress(start.cell(), start.after().position(), 0, 0, 0);
    }

    @Override
    public Set<EventKind> kinds() {
        return Set.of(EventKind.INPUT_RESULT);
    }

    @Override
    public void onStart(EventContext started) {
        context = started;
        if (started.position() > progress.position()) {
            onEntryEnd(started.position(), 0);
        }
    }

    @Override
    public void onEvent(Event event) {
        if (event instanceof InputResult result && result.sourceId() == sourceId && !result.repeated()) {
            byWriterId.putIfAbsent(result.writerId(), new Logged(result, progress, System.nanoTime()));
        }
    }

    @Override
    public void onEntryEnd(long position, long timeNs) {
        final EventContext log = Objects.requireNonNull(context);
        final Sources.Source source = log.state().sources().find(sourceId);
        progress = source == null
                ? new Progress(log.cell(), position, timeNs, 0, 0)
                : new Progress(log.cell(), position, timeNs, source.lastSequence(), source.writerId());
    }

    Progress progress() {
        return progress;
    }

    @Nullable
    InputResult find(long writerId) {
        final Logged logged = byWriterId.get(writerId);
        return logged == null ? null : logged.result();
    }

    /** Forgets reported commands, and returns a cursor that precedes all others. */
    StoredCursor checkpoint(LongPredicate isReported) {
        final Progress read = progress;
        byWriterId
                .values()
                .removeIf(logged -> isReported.test(logged.result().writerId())
                        || System.nanoTime() - logged.seenNs() > MAX_UNREPORTED_NS);
        final Progress first = byWriterId.values().stream()
                .map(Logged::previous)
                .reduce(read, (a, b) -> a.position() <= b.position() ? a : b);
        final long timeNs = first.position() == start.after().position() ? start.timeNs() : first.timeNs();
        return StoredCursor.of(read.cell(), Cursor.endOf(first.position()), timeNs);
    }
}
