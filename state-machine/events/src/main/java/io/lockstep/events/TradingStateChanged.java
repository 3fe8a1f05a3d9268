package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.TradingState;
import org.jspecify.annotations.Nullable;

/**
 * A scope was halted, restricted to reducing orders, or resumed.
 *
 * @param cause null only in the initial state of a stream, if no cause is recorded
 * @param text the event as one line of English
 */
public record TradingStateChanged(
        @JsonUnwrapped EventHeader header,
        ScopeRef scope,
        TradingState state,
        @Nullable StateCause cause,
        String text) implements Notice {}
