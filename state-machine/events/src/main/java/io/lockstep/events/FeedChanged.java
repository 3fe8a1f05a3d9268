package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.market.FeedState;

/**
 * An instrument's market data became synchronised or stale.
 *
 * @param text the event as one line of English
 */
public record FeedChanged(@JsonUnwrapped EventHeader header, InstrumentRef instrument, FeedState state, String text)
        implements Notice {}
