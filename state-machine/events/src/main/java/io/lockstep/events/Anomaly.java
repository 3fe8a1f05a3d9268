package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.AnomalyKind;
import org.jspecify.annotations.Nullable;

/**
 * The engine handled something unexpected, such as a late fill or a strategy fault.
 *
 * @param shard null if no shard is affected
 * @param orderId 0 if no order is affected
 * @param strategy set for a strategy fault, and for the anomalies of bots and calculations
 * @param text the event as one line of English
 */
public record Anomaly(
        @JsonUnwrapped EventHeader header,
        AnomalyKind kind,
        @Nullable ShardRef shard,
        long orderId,
        @Nullable StrategyRef strategy,
        String text)
        implements Notice {}
