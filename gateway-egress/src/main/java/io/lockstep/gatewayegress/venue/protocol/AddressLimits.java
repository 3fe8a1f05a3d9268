package io.lockstep.gatewayegress.venue.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * What a venue counts by the address that requests come from: weight, requests, and how long it is to keep quiet. Accounts
 * that one gateway has at one venue share it.
 */
public final class AddressLimits {
    final List<Limit> limits = new ArrayList<>();
    long stoppedUntilNs;

    /** The firewall has blocked the REST host. Web sockets have another host, so orders still leave. */
    long bannedUntilNs;

    /** Nothing is counted yet. */
    public AddressLimits() {}
}
