package io.lockstep.venue.server;

import com.typesafe.config.Config;

/**
 * Restrictions that exchanges apply to some users, keys or regions; {@code ops/config/venue.conf} explains each.
 *
 * @param blockedStatus the HTTP status with which every request is rejected, or 0
 */
public record Restrictions(
        int blockedStatus,
        boolean keyMayTrade,
        boolean keyMayWithdraw,
        boolean isKeyIpRestricted,
        boolean requiresStreamEvents) {
    public static final Restrictions NONE = new Restrictions(0, true, false, true, false);

    public Restrictions {
        if (blockedStatus != 0 && blockedStatus != 403 && blockedStatus != 451) {
            throw new IllegalArgumentException(
                    "restrictions.blocked-status must be 0, 403 or 451, but is " + blockedStatus);
        }
    }

    /** Reads the block {@code restrictions}. */
    public static Restrictions of(Config config) {
        return new Restrictions(
                config.getInt("blocked-status"),
                config.getBoolean("key-may-trade"),
                config.getBoolean("key-may-withdraw"),
                config.getBoolean("key-ip-restricted"),
                config.getBoolean("usdm-requires-events"));
    }
}
