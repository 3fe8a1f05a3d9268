package io.lockstep.gatewayegress.conformance;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The fills and order states that a session has streamed, by client order id. */
final class StreamedEvents implements VenueSession.Listener {
    /** @param filledLots the fills that preceded it */
    record End(VenueOrder.Status status, long filledLots) {}

    private final Set<VenueTrade> fills = new LinkedHashSet<>();
    private final Set<VenueTransfer> transfers = new LinkedHashSet<>();
    private final Set<String> opened = new HashSet<>();
    private final Map<String, End> ends = new HashMap<>();

    List<VenueTrade> fills() {
        return List.copyOf(fills);
    }

    List<VenueTransfer> transfers() {
        return List.copyOf(transfers);
    }

    List<VenueTrade> fills(String name) {
        return fills.stream().filter(fill -> fill.clientOrderId().equals(name)).toList();
    }

    long filledLots(String name) {
        return fills(name).stream().mapToLong(VenueTrade::quantityLots).sum();
    }

    long filledLots(List<Long> venueOrderIds) {
        return fills.stream()
                .filter(fill -> venueOrderIds.contains(fill.venueOrderId()))
                .mapToLong(VenueTrade::quantityLots)
                .sum();
    }

    boolean wasOpened(String name) {
        return opened.contains(name);
    }

    Optional<End> end(String name) {
        return Optional.ofNullable(ends.get(name));
    }

    @Override
    public void onTrade(VenueShard shard, VenueTrade trade) {
        fills.add(trade);
    }

    @Override
    public void onOrder(VenueShard shard, VenueOrder order, long venueTimeNs) {
        final String name = order.clientOrderId();
        if (order.status() == VenueOrder.Status.OPEN) {
            opened.add(name);
        } else {
            ends.putIfAbsent(name, new End(order.status(), filledLots(name)));
        }
    }

    @Override
    public void onReady() {}

    @Override
    public void onDown() {}

    @Override
    public void onBalance(VenueBalance balance) {}

    @Override
    public void onPosition(VenuePosition position) {}

    @Override
    public void onTransfer(VenueTransfer transfer) {
        transfers.add(transfer);
    }

    @Override
    public void onUnclear(VenueShard shard, String clientOrderId) {}
}
