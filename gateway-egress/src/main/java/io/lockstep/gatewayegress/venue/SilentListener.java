package io.lockstep.gatewayegress.venue;

import io.lockstep.gatewayegress.outbox.VenueShard;

/** Ignores a session's events, for callers that only make requests. */
public final class SilentListener implements VenueSession.Listener {
    @Override
    public void onReady() {}

    @Override
    public void onDown() {}

    @Override
    public void onTrade(VenueShard shard, VenueTrade trade) {}

    @Override
    public void onOrder(VenueShard shard, VenueOrder order, long venueTimeNs) {}

    @Override
    public void onBalance(VenueBalance balance) {}

    @Override
    public void onPosition(VenuePosition position) {}

    @Override
    public void onTransfer(VenueTransfer transfer) {}

    @Override
    public void onUnclear(VenueShard shard, String clientOrderId) {}
}
