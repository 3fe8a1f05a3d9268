package io.lockstep.statemachine.engine.strategy;

/**
 * An operator's decision about a log entry that no member can apply. A later entry cannot carry it, because no replay would reach that
 * entry, so it is stored beside the log.
 */
@FunctionalInterface
public interface Quarantine {
    /** Whether the strategy faults instead of running. */
    boolean faults(int strategyId);

    default boolean rejectsMessage() {
        return faults(StrategyCalls.NONE);
    }
}
