package io.lockstep.strategies;

import java.io.Serial;

/**
 * The log has a strategy whose jar is not here. It is an error, which nobody catches by the way: who goes on without the
 * strategy decides otherwise than the others.
 */
public final class MissingStrategyError extends Error {
    @Serial
    private static final long serialVersionUID = 1;

    public MissingStrategyError(String message) {
        super(message);
    }
}
