package io.lockstep.archivetools.history;

import org.agrona.DirectBuffer;

/** Looks on while a log is replayed. */
public interface Watcher {
    /** Before the first entry: to attach traces, and to learn names. */
    default void onBegin(Playhead at) {}

    /** The next entry, before the engine has it: {@link Playhead#line} says what it is. */
    default void onEntry(Playhead at) {}

    /** What the engine says to it, as a message of {@code outbox.xml}; good during the call only. */
    default void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {}

    /** The engine has carried it out. */
    default void onApplied(Playhead at) {}
}
