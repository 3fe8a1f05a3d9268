package io.lockstep.archivetools.history;

import io.lockstep.events.decode.EventDecoder;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Feeds a replay into an {@link EventDecoder}. */
public final class DecodingWatcher implements Watcher {
    private final EventListener listener;
    private final StreamStart start;
    private final boolean reportsGap;
    private @Nullable EventDecoder decoder;

    DecodingWatcher(EventListener listener, StreamStart start, boolean reportsGap) {
        this.reportsGap = reportsGap;
        this.listener = listener;
        this.start = start;
    }

    /** Delivers all events from wherever the replay begins. */
    public DecodingWatcher(EventListener listener) {
        this(listener, StreamStart.BEGINNING, false);
    }

    @Override
    public void onBegin(Playhead at) {
        if (reportsGap && at.position() > start.replayFrom()) {
            listener.onGap(start.replayFrom(), at.position());
        }
        decoder = new EventDecoder(at.host(), at.position(), listener, start, null);
    }

    @Override
    public void onEntry(Playhead at) {
        final EventDecoder events = decoder();
        events.beginEntry(at.position(), at.timeNs());
        if (at.length() > 0) {
            events.onInput(at.buffer(), at.offset(), at.length());
        } else if (at.isNewTerm()) {
            events.onNewTerm(at.termId(), at.leader());
        }
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        decoder().onOutput(sessionId, buffer, offset, length);
    }

    @Override
    public void onApplied(Playhead at) {
        decoder().endEntry();
    }

    private EventDecoder decoder() {
        return Objects.requireNonNull(decoder);
    }
}
