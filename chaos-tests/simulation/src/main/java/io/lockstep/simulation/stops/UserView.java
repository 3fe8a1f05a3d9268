package io.lockstep.simulation.stops;

import io.lockstep.codecs.log.TriggerBy;
import io.lockstep.codecs.outbox.OrderType;
import java.util.List;

/** What a user can read between two log entries, beyond the engine's outputs. */
public interface UserView {
    /** The further fields of an order's event. An absent number is 0. The owner is that in the client order id. */
    record Terms(
            OrderType type,
            TriggerBy triggerBy,
            long triggerTicks,
            boolean isReduceOnly,
            long parentId,
            long partnerId,
            int owner,
            boolean onlyReduces,
            long extraLots,
            long leavesLots) {

        /** Whether it is an operator's plain order, which can reduce every owner (rule 2). */
        public boolean isForShard() {
            return owner == Holding.ALL_OWNERS;
        }

        int holder() {
            return isForShard() ? Holding.OPERATOR : owner;
        }
    }

    /** @param hasAlert whether the condition of the alert for unprotected positions holds */
    record Position(int owner, long lots, long stopTicks, String state, boolean hasAlert) {}

    int level();

    String asset(int assetId);

    Terms order(long orderId);

    boolean isOpen(long orderId);

    /** Whether its cancellation is decided. The request follows only once a gateway holds the lease, and the venue has confirmed the order. */
    boolean isToBeCancelled(long orderId);

    /** Whether the venue has reported the balance of a spot shard's coin. */
    boolean isWalletKnown(int shardId);

    List<Position> positions(int shardId);

    /** Whether a strategy is defined on a shard. */
    boolean trades(int strategyId, int shardId);

    /** Whether the condition of that alert holds for any position of a shard, or for its unowned coins. */
    boolean hasAlert(int shardId);
}
