package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * A strategy's parameter was set, possibly to its previous value.
 *
 * @param text the event as one line of English
 */
public record ParameterChanged(
        @JsonUnwrapped EventHeader header,
        StrategyRef strategy,
        int parameterIndex,
        String parameter,
        Measure oldValue,
        Measure newValue,
        String text)
        implements Notice {}
