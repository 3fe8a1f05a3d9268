package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import org.jspecify.annotations.Nullable;

/**
 * A risk limit was set, changed or removed.
 *
 * @param oldValue null if there was no limit
 * @param newValue null if the limit was removed
 * @param text the event as one line of English
 */
public record RiskLimitChanged(
        @JsonUnwrapped EventHeader header,
        ScopeRef scope,
        RiskLimit limit,
        @Nullable Measure oldValue,
        @Nullable Measure newValue,
        String text)
        implements Notice {}
