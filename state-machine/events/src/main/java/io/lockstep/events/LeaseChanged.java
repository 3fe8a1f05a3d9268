package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.jspecify.annotations.Nullable;

/**
 * A gateway acquired or lost an account's lease.
 *
 * @param gatewayId null if no gateway holds the lease
 * @param text the event as one line of English
 */
public record LeaseChanged(
        @JsonUnwrapped EventHeader header,
        int account,
        @Nullable Integer gatewayId,
        long epoch,
        String text) implements Notice {}
