package io.lockstep.gatewayegress.venue;

import io.lockstep.gatewayegress.outbox.VenueShard;
import java.util.List;

/** An open order in a list of the whole account. */
public record ListedOrder(String symbol, VenueOrder order) {
    public static List<VenueOrder> of(VenueShard shard, List<ListedOrder> all) {
        return all.stream()
                .filter(each -> each.symbol.equals(shard.symbol()))
                .map(ListedOrder::order)
                .toList();
    }
}
