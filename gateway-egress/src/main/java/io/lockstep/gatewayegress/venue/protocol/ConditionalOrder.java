package io.lockstep.gatewayegress.venue.protocol;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A stop that the venue keeps separately from ordinary orders, and that places ordinary orders when it triggers.
 *
 * @param triggeredIds the venue's ids of those orders
 */
public record ConditionalOrder(VenueOrder stop, List<Long> triggeredIds) {
    /** The stops' client order ids, by the ids of the orders that they placed. */
    public static Map<Long, String> namesByOrder(List<ConditionalOrder> stops) {
        final Map<Long, String> names = new HashMap<>();
        stops.forEach(each -> each.triggeredIds.forEach(id -> names.put(id, each.stop.clientOrderId())));
        return names;
    }

    /** Responds with the stop's state. Once it has triggered, that is the state of its last order, under the stop's name. */
    public void resolve(ProtocolSession session, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        if (triggeredIds.isEmpty()) {
            then.accept(new VenueAnswer.Ok<>(stop));
        } else {
            session.query(
                    session.nowNs(),
                    triggeredIds.getLast(),
                    shard,
                    VenueAnswer.onOk(order -> then.accept(new VenueAnswer.Ok<>(renamed(order))), then));
        }
    }

    private VenueOrder renamed(VenueOrder order) {
        return new VenueOrder(
                stop.clientOrderId(),
                order.venueOrderId(),
                order.status(),
                order.origin(),
                triggeredIds.size() == 1 ? order.filledQuantity() : "",
                null,
                order.traded());
    }
}
