package io.lockstep.archivetools.why;

import io.lockstep.archivetools.history.DecodingWatcher;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.AttemptUpdated;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.OrderRejected;
import io.lockstep.events.stream.EventListener;
import io.lockstep.statemachine.engine.order.OrderState;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds an order by its outcome, for users who do not know its id. */
public final class Latest implements EventListener {
    /** The order to find. */
    public enum Kind {
        /** The last one that was sent. */
        ORDER,
        /** The last one that the risk checks rejected. */
        REFUSAL,
        /** The last one that the venue rejected. */
        REJECTION,
        /** The last one that was filled. */
        FILL,
        /** The last one that was in doubt. */
        DOUBT,
        /** The one that waited longest for the venue's response. */
        SLOWEST
    }

    private final Map<Kind, Long> found = new EnumMap<>(Kind.class);
    private final Map<Long, Long> waiting = new HashMap<>();
    private long longestNs;

    private Latest() {}

    /**
     * Looks from the log's end backwards, from one snapshot or indexed state to the next. Only for the slowest one all of it is read.
     *
     * @return null where there is none of the kind
     */
    static @Nullable Long find(History history, Kind kind) throws IOException {
        long to = history.end();
        while (to > 0) {
            final Latest latest = new Latest();
            final Watcher watcher = new DecodingWatcher(latest);
            final Playhead part =
                    kind == Kind.SLOWEST ? history.before(0, watcher) : history.nearIfIndexed(to - 1, watcher);
            final long from = part.position();
            if (from >= to) {
                return null; // the log that is here begins there
            }
            part.moveTo(to);
            if (kind == Kind.SLOWEST || latest.found.containsKey(kind)) {
                return latest.found.get(kind);
            }
            to = from;
        }
        return null;
    }

    @Override
    public Set<EventKind> kinds() {
        return Set.of(EventKind.ATTEMPT_SENT, EventKind.ORDER_REJECTED, EventKind.FILL, EventKind.ATTEMPT_UPDATED);
    }

    @Override
    public void onEvent(Event event) {
        switch (event) {
            case AttemptSent sent -> {
                found.put(Kind.ORDER, sent.orderId());
                waiting.putIfAbsent(sent.orderId(), EpochNanos.of(sent.committedTime()));
            }
            case OrderRejected rejected -> found.put(Kind.REFUSAL, rejected.orderId());
            case Fill fill when fill.orderId() != 0 -> found.put(Kind.FILL, fill.orderId());
            case AttemptUpdated attempt -> onAttempt(attempt);
            default -> {}
        }
    }

    private void onAttempt(AttemptUpdated attempt) {
        if (attempt.state() == OrderState.IN_DOUBT) {
            found.put(Kind.DOUBT, attempt.orderId());
            return; // it is still waiting
        } else if (attempt.state() == OrderState.REJECTED) {
            found.put(Kind.REJECTION, attempt.orderId());
        }
        final Long sinceNs = waiting.remove(attempt.orderId());
        if (sinceNs != null && attempt.timeNs() - sinceNs > longestNs) {
            longestNs = attempt.timeNs() - sinceNs;
            found.put(Kind.SLOWEST, attempt.orderId());
        }
    }
}
