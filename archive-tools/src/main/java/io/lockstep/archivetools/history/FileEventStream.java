package io.lockstep.archivetools.history;

import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;

/** Reads events from a member's files, up to a fixed position. The member may be running. */
public final class FileEventStream implements EventStream {
    /** The number of bytes that are read between two checks for {@link #close}. */
    private static final long STRIDE = 1 << 23;

    private final History history;
    private final StreamStart start;
    private final long end;
    private volatile boolean isClosed;

    /** Reads up to the end that the log had when it was opened. */
    public FileEventStream(History history, StreamStart start) {
        this(history, start, history.end());
    }

    public FileEventStream(History history, StreamStart start, long end) {
        this.history = history;
        this.start = start;
        this.end = end;
    }

    @Override
    public void run(EventListener listener) throws IOException {
        final long from = Math.min(start.replayFrom(), end);
        final boolean rebuildsBars = listener.kinds().contains(EventKind.BAR) && !start.atLatestSnapshot();
        final Playhead playhead = history.before(
                rebuildsBars ? history.previousSnapshot(from) : from, new DecodingWatcher(listener, start, true));
        long target = playhead.position();
        boolean hasMore = true;
        while (hasMore && !isClosed && target < end) {
            target = Math.min(end, target + STRIDE);
            hasMore = playhead.moveTo(target);
        }
        if (!isClosed
                && !start.cell().isEmpty()
                && playhead.position() < start.after().position()) {
            throw EventStreamException.cursorNotInLog(start.after());
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
