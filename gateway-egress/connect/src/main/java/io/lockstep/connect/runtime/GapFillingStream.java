package io.lockstep.connect.runtime;

import io.lockstep.events.Cursor;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Set;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** A live stream that reads from archive files whatever retention has removed from the live log. */
final class GapFillingStream implements EventStream {
    /** Opens a stream of the files. */
    @FunctionalInterface
    interface Archive {
        EventStream open(StreamStart start, long endPosition) throws IOException;
    }

    private final EventStream live;
    private final StreamStart start;
    private final Archive archive;
    private volatile @Nullable EventStream files;
    private volatile boolean isFilling;

    GapFillingStream(EventStream live, StreamStart start, Archive archive) {
        this.live = live;
        this.start = start;
        this.archive = archive;
    }

    @Override
    public void run(EventListener listener) throws IOException {
        live.run(new GapFiller(listener));
    }

    @Override
    public void acknowledge(Cursor cursor) {
        live.acknowledge(cursor);
    }

    @Override
    public Duration idleTime() {
        return isFilling ? Duration.ZERO : live.idleTime();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(files, live);
    }

    private final class GapFiller implements EventListener {
        private final EventListener listener;
        private long completedPosition;

        private GapFiller(EventListener listener) {
            this.listener = listener;
        }

        @Override
        public void onGap(long from, long to) {
            if (isFilling) {
                throw EventStreamException.gap(from, to);
            }
            final StreamStart gapStart =
                    from <= start.after().replayFrom() ? start : StreamStart.resume(start.cell(), Cursor.endOf(from));
            isFilling = true;
            try (EventStream opened = archive.open(gapStart, to)) {
                files = opened;
                opened.run(this);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read the log from position " + from + " in archive-dir", e);
            }
            isFilling = false;
            if (completedPosition < to) {
                throw EventStreamException.gap(Math.max(from, completedPosition), to);
            }
        }

        @Override
        public Set<EventKind> kinds() {
            return listener.kinds();
        }

        @Override
        public void onEvent(Event event) {
            listener.onEvent(event);
        }

        @Override
        public void onStart(EventContext context) {
            listener.onStart(context);
        }

        @Override
        public void onEntryStart(long position, long timeNs) {
            listener.onEntryStart(position, timeNs);
        }

        @Override
        public void onEntryEnd(long position, long timeNs) {
            completedPosition = position;
            listener.onEntryEnd(position, timeNs);
        }

        @Override
        public void onCaughtUp() {
            listener.onCaughtUp();
        }
    }
}
