package io.lockstep.clusternode.config;

import com.typesafe.config.Config;

/**
 * The section {@code repair} of {@code ops/config/node.conf}.
 *
 * @param scrubRate bytes a second; 0 disables scrubbing
 */
public record RepairConfig(long scrubRate, long scrubIntervalNs, boolean replaces) {
    public RepairConfig {
        if (scrubIntervalNs <= 0) {
            throw new IllegalArgumentException(
                    "repair.scrub-interval must be positive; repair.scrub-rate = 0 disables scrubbing");
        }
    }

    static RepairConfig of(Config node) {
        return new RepairConfig(
                node.getBytes("repair.scrub-rate"),
                node.getDuration("repair.scrub-interval").toNanos(),
                node.getBoolean("repair.replace"));
    }
}
