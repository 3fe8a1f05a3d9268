package io.lockstep.connect.runtime;

import org.jspecify.annotations.Nullable;

/**
 * A connector's entry in {@code /status}.
 *
 * @param position the log position up to which the connector's work is durable
 * @param lagMillis the age of the last log entry that it processed; 0 unless it is active
 * @param records what it delivered since the process started
 * @param error why it is retrying
 */
public record ConnectorStatus(
        String name,
        Phase state,
        long position,
        long lagMillis,
        long records,
        long failures,
        @Nullable String error) {
    /** Where a connector is in its lifecycle. */
    public enum Phase {
        STARTING,
        /** Another instance is active. */
        STANDBY,
        ACTIVE,
        RETRYING
    }

    public boolean isHealthy(long maxLagMillis) {
        return state == Phase.STANDBY || (state == Phase.ACTIVE && lagMillis <= maxLagMillis);
    }
}
