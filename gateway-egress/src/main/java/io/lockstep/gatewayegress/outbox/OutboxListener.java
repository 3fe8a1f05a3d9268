package io.lockstep.gatewayegress.outbox;

import java.util.List;

/** Receives the engine's requests from an {@link OutboxReader}. */
public interface OutboxListener {
    /** Precedes {@link #onLease}, with the log's time of the grant. */
    default void onGranted(long grantedNs) {}

    /** This gateway acts for the account from now on; what is on the book must be reconciled first. */
    void onLease(long epoch, List<VenueShard> shards, List<AttemptId> onBook);

    /** A renewal has confirmed that no entry is missing. Until the first one, attempts in doubt may still arrive. */
    default void onOutboxComplete() {}

    /** The account has one shard more. */
    void onShard(VenueShard shard);

    /** It is about to give the lease back, in good order; {@link #onLeaseLost} follows. */
    void onRelease();

    /** It does no longer: nothing more may be sent. */
    void onLeaseLost();

    /** @param nowNs on the log's clock, read behind the entry: what comes late must not be sent */
    void onPlace(long nowNs, PlaceRequest request);

    void onCancel(AttemptId id);

    void onResolve(ResolveRequest request);

    default void onBudget(AccountBudget budget) {}

    /** The ids of the shards that a kill file or a shutdown blocks, or 65535 for the whole account. */
    default List<Integer> killedShards() {
        return List.of();
    }

    /** The earlier orders that lease requests report. */
    default OrderHistory history() {
        return OrderHistory.NONE;
    }

    default LeaseExtras extras() {
        return LeaseExtras.NONE;
    }
}
