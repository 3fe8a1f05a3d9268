package io.lockstep.gatewayegress.outbox;

import io.lockstep.codecs.ClientOrderId;

/** Which attempt of which synthetic order, on which shard. After a restore, two attempts can differ only in their owners. */
public record AttemptId(int shardId, long orderId, int attempt, int ownerId) {
    public AttemptId(int shardId, long orderId, int attempt) {
        this(shardId, orderId, attempt, ClientOrderId.NO_OWNER);
    }

    AttemptId withoutOwner() {
        return new AttemptId(shardId, orderId, attempt);
    }

    /** Whether it is a backstop: a stop-market order that waits at the venue. */
    public boolean isStop() {
        return attempt == ClientOrderId.STOP_ATTEMPT;
    }

    /** The name it has at the venue. */
    public String clientOrderId(int cell) {
        return new ClientOrderId(cell, shardId, orderId, attempt, ownerId).text();
    }

    /** The attempt that has a name of ours. */
    public static AttemptId of(ClientOrderId id) {
        return new AttemptId(id.shardId(), id.orderId(), id.attempt(), id.ownerId());
    }

    /** As in {@code archive log}. */
    @Override
    public String toString() {
        return orderId + "/" + ClientOrderId.attemptName(attempt) + " on shard " + shardId;
    }
}
