package io.lockstep.statemachine.engine.order;

import org.jspecify.annotations.Nullable;

/** A shard's open orders, oldest first, without its backstops. */
public final class ShardOrders {
    private @Nullable SyntheticOrder first;
    private @Nullable SyntheticOrder last;
    private int followers;

    public @Nullable SyntheticOrder first() {
        return first;
    }

    /** Whether a change of the position can affect any of them. */
    public boolean followPosition() {
        return followers > 0;
    }

    void count(OrderRole role, int delta) {
        followers += role.followsPosition() ? delta : 0;
    }

    void add(SyntheticOrder order) {
        order.previousInShard = last;
        order.nextInShard = null;
        if (last == null) {
            first = order;
        } else {
            last.nextInShard = order;
        }
        last = order;
        count(order.role(), 1);
    }

    /** The order keeps its successor, so that a loop can continue from it. */
    void remove(SyntheticOrder order) {
        if (order.previousInShard == null) {
            first = order.nextInShard;
        } else {
            order.previousInShard.nextInShard = order.nextInShard;
        }
        if (order.nextInShard == null) {
            last = order.previousInShard;
        } else {
            order.nextInShard.previousInShard = order.previousInShard;
        }
        count(order.role(), -1);
    }
}
