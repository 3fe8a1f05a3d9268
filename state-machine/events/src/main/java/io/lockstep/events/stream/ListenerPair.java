package io.lockstep.events.stream;

import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import java.util.EnumSet;
import java.util.Set;

/** See {@link EventListener#and}. */
final class ListenerPair implements EventListener {
    private final EventListener first;
    private final EventListener second;
    private final Set<EventKind> firstKinds;
    private final Set<EventKind> secondKinds;

    ListenerPair(EventListener first, EventListener second) {
        this.first = first;
        this.second = second;
        firstKinds = first.kinds();
        secondKinds = second.kinds();
    }

    @Override
    public Set<EventKind> kinds() {
        final Set<EventKind> kinds = EnumSet.noneOf(EventKind.class);
        kinds.addAll(firstKinds);
        kinds.addAll(secondKinds);
        return kinds;
    }

    @Override
    public void onEvent(Event event) {
        final EventKind kind = EventKind.of(event);
        if (firstKinds.contains(kind)) {
            first.onEvent(event);
        }
        if (secondKinds.contains(kind)) {
            second.onEvent(event);
        }
    }

    @Override
    public void onStart(EventContext context) {
        first.onStart(context);
        second.onStart(context);
    }

    @Override
    public void onEntryStart(long position, long timeNs) {
        first.onEntryStart(position, timeNs);
        second.onEntryStart(position, timeNs);
    }

    @Override
    public void onEntryEnd(long position, long timeNs) {
        first.onEntryEnd(position, timeNs);
        second.onEntryEnd(position, timeNs);
    }

    @Override
    public void onCaughtUp() {
        first.onCaughtUp();
        second.onCaughtUp();
    }

    @Override
    public void onGap(long from, long to) {
        first.onGap(from, to);
        second.onGap(from, to);
    }
}
