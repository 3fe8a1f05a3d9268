package io.lockstep.simulation.stops;

import java.util.List;
import io.lockstep.codecs.outbox.OrderType;
/** What a user can read between two log entries, beyond the engine's outputs. */
public interface UserView {
    /** The further fields of an order's event. An absent number is 0. */
    record Terms(OrderType type, long triggerTicks, boolean isReduceOnly, long parentId, long partnerId) {}

    /** @param hasAlert whether the condition of the alert for unprotected positions holds */
    record Position(int owner, long lots, long stopTicks, String state, boolean hasAlert) {}

    Terms order(long orderId);

    List<Position> positions(int shardId);
}
