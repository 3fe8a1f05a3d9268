package io.lockstep.gatewayegress.observer;

import io.lockstep.codecs.CellIdentity;
import io.lockstep.events.decode.EventDecoder;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.OutputSink;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Feeds an {@link Observer}'s callbacks into an {@link EventDecoder}. The first failure ends the delivery, so no event is ever skipped. */
final class EventFollower implements Observer.Listener, OutputSink {
    private static final Logger LOG = LoggerFactory.getLogger(EventFollower.class);

    private final EventListener listener;
    private final StreamStart start;
    private final CompletableFuture<Void> end;
    private final long openedNs = ProcessClock.epochNs();
    private @Nullable EventDecoder decoder;

    /** @param end stops the delivery when it completes; a failure completes it exceptionally */
    EventFollower(EventListener listener, StreamStart start, CompletableFuture<Void> end) {
        this.listener = listener;
        this.start = start;
        this.end = end;
    }

    private @Nullable EventDecoder active() {
        return end.isDone() ? null : decoder;
    }

    @Override
    public void onBegunFromSnapshot(EngineHost host, long position) {
        guard(() -> decoder = new EventDecoder(host, position, listener, start, null));
    }

    @Override
    public void onEntry(EngineHost host, long position, long timeNs) {
        if (decoder == null) {
            onBegunFromSnapshot(host, 0);
        }
        final EventDecoder events = active();
        if (events == null) {
            return;
        }
        if (position < start.after().position()
                && !start.cell().isEmpty()
                && timeNs > openedNs + StreamStart.CLOCK_TOLERANCE_NS) {
            // The cursor is older than this stream, so a newer entry can precede it only if the log was cut and has
            // grown again.
            throw EventStreamException.cursorNotInLog(start.after());
        }
        events.beginEntry(position, timeNs);
    }

    @Override
    public void onInput(long timeNs, DirectBuffer buffer, int offset, int length) {
        final EventDecoder events = active();
        if (events != null) {
            events.onInput(buffer, offset, length);
        }
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        final EventDecoder events = active();
        if (events != null) {
            try {
                events.onOutput(sessionId, buffer, offset, length);
            } catch (RuntimeException e) {
                onFailure(e); // must not unwind through the engine, which could take it for a strategy's fault
            }
        }
    }

    @Override
    public void onNewTerm(long position, long timeNs, long termId, int leaderMemberId) {
        final EventDecoder events = active();
        if (events != null) {
            events.onNewTerm(termId, leaderMemberId);
        }
    }

    @Override
    public void onApplied(EngineHost host) {
        final EventDecoder events = active();
        if (events != null) {
            events.endEntry();
        }
    }

    @Override
    public void onCaughtUp(EngineHost host) {
        if (decoder != null && decoder.hasStarted()) {
            guard(listener::onCaughtUp);
        }
    }

    @Override
    public void onGap(long from, long to) {
        guard(() -> listener.onGap(from, to));
    }

    /** A stream without a stored cursor keeps trying, because the configured cell may come back. */
    @Override
    public void onDifferentCell(long expectedIdentity, long foundIdentity) {
        if (!start.cell().isEmpty()) {
            onFailure(EventStreamException.differentCell(
                    CellIdentity.format(expectedIdentity), CellIdentity.format(foundIdentity)));
        }
    }

    @Override
    public void onFailure(Throwable failure) {
        if (end.completeExceptionally(failure)) {
            LOG.error("the event stream has stopped", failure);
        }
    }

    private void guard(Runnable callback) {
        try {
            if (!end.isDone()) {
                callback.run();
            }
        } catch (RuntimeException e) {
            onFailure(e);
        }
    }
}
