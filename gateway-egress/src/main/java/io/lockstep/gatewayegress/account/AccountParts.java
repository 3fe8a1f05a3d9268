package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.util.Map;

/**
 * What the shutdown and the restart of a process need of an {@link AccountGateway}.
 *
 * @param shards a live view
 */
record AccountParts(
        int accountId,
        int cell,
        Map<Integer, VenueShard> shards,
        VenueSession session,
        Sender sender,
        KnownOrders orders,
        KillSwitch killSwitch,
        Cancels cancels,
        UncoveredPositions uncovered) {}
