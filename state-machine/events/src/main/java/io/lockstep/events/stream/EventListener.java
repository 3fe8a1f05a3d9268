package io.lockstep.events.stream;

import io.lockstep.events.Cursor;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import java.util.Set;
import java.util.function.Consumer;

/** Receives the events of a stream. All callbacks come from one thread at a time, in log order. */
public interface EventListener {
    /** The kinds to deliver. Called once, before all other methods. */
    Set<EventKind> kinds();

    /** Called while the engine applies the entry, so the engine's state may be incomplete until {@link #onEntryEnd}. */
    void onEvent(Event event);

    /** Called before the first entry, and again with another engine whenever the stream skips to a snapshot. */
    default void onStart(EventContext context) {}

    /** Called before the engine applies an entry, also one without events. */
    default void onEntryStart(long position, long timeNs) {}

    /** All events up to {@link Cursor#endOf} this position were delivered. */
    default void onEntryEnd(long position, long timeNs) {}

    /** The live stream has no further entry at the moment. */
    default void onCaughtUp() {}

    /** The entries after {@code from} up to {@code to} are no longer available. Override this to continue without them. */
    default void onGap(long from, long to) {
        throw EventStreamException.gap(from, to);
    }

    /** A listener for some kinds that needs no other callback. */
    static EventListener of(Set<EventKind> kinds, Consumer<Event> consumer) {
        return new EventListener() {
            @Override
            public Set<EventKind> kinds() {
                return kinds;
            }

            @Override
            public void onEvent(Event event) {
                consumer.accept(event);
            }
        };
    }

    /** Shares a stream between two listeners. Each receives only its own kinds, this one first. */
    default EventListener and(EventListener other) {
        return new ListenerPair(this, other);
    }
}
