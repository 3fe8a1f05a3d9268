package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/** The engine requested the order gateway to act on an earlier attempt. Requests can be repeated. */
public record AttemptRequested(
        @JsonUnwrapped EventHeader header, long orderId, int attempt, ShardRef shard, Action action) implements Event {
    /** The requested action. */
    public enum Action {
        CANCEL,
        /** Query the venue for an attempt that a previous lease holder may have sent. */
        RESOLVE
    }
}
