package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.time.Timers;
import org.jspecify.annotations.Nullable;

/** A shard's open backstops, and the state that paces their requests. */
public final class ShardBackstops {
    final OrderList open = new OrderList();
    int failures;
    long timerId = Timers.NONE;
    long placedNs;
    long deferredSinceNs;

    /** Links of {@link BackstopAgenda}, which is empty between inputs. */
    boolean isDue;

    @Nullable
    Shard nextDue;

    /** The oldest; the others follow by {@link SyntheticOrders#after}. */
    public @Nullable SyntheticOrder first() {
        return open.first();
    }

    /** The number of consecutive backstops that were not sent, rejected, or cancelled externally. */
    public int failures() {
        return failures;
    }

    public long timerId() {
        return timerId;
    }

    public long placedNs() {
        return placedNs;
    }

    /** Since when attempts have waited for a cancellation; 0 if none does. */
    public long deferredSinceNs() {
        return deferredSinceNs;
    }

    /** Whether each change of the shard's orders or position needs a review. */
    boolean isWatched() {
        return timerId != Timers.NONE || open.size() > 0;
    }

    /** False until the shard first needs a backstop. */
    public boolean hasState() {
        return isWatched() || placedNs != 0;
    }

    public void restore(int newFailures, long newTimerId, long newPlacedNs, long newDeferredSinceNs) {
        failures = newFailures;
        timerId = newTimerId;
        placedNs = newPlacedNs;
        deferredSinceNs = newDeferredSinceNs;
    }

    /** How long after its placement an owner's failed backstop is retried. */
    public long pauseNs() {
        return failures == 0 ? 0 : 1_000_000_000L << (failures - 1);
    }
}
