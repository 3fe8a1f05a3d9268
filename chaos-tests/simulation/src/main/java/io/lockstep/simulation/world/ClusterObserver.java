package io.lockstep.simulation.world;

import io.lockstep.statemachine.engine.EngineState;
import org.agrona.DirectBuffer;

/** Receives each log entry and its outputs once, in log order. */
public interface ClusterObserver {
    /** The first member applies an entry. Its outputs follow. */
    default void onEntry(LogEntry entry) {}

    default void onOutput(LogEntry entry, DirectBuffer buffer, int offset, int length) {}

    /** That member's state after the entry. */
    default void onApplied(LogEntry entry, EngineState state) {}

    /** An invariant is violated. */
    void onViolation(Checker checker, String what);

    /** A situation that counts for coverage has occurred. */
    default void onMark(Mark mark) {}

    /** An owner has met an event while it had an open position. */
    default void onEncounter(Encounter encounter) {}

    /** A rule for stops was suspended for a documented cause. */
    default void onExemption(Exemption exemption) {}

    /** A user or the market has acted in a position world. */
    default void onAction(String description) {}

    /** A line that helps to understand the next violation. */
    default void onNote(String line) {}

    /** The timers that were due before a message have run, and the message is not applied yet. */
    default void onTimersRun(LogEntry entry, EngineState state) {}
}
