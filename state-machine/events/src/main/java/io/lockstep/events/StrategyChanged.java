package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.strategy.StrategyState;

/**
 * A strategy's state changed.
 *
 * @param text the event as one line of English
 */
public record StrategyChanged(@JsonUnwrapped EventHeader header, StrategyRef strategy, StrategyState state, String text)
        implements Notice {}
