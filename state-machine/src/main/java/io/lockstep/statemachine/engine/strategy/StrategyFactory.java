package io.lockstep.statemachine.engine.strategy;

import org.jspecify.annotations.Nullable;

/** Makes strategies by the name of their kind. */
@FunctionalInterface
public interface StrategyFactory {
    /** @return null for a kind that does not exist */
    @Nullable
    Strategy create(String kind, StrategyContext context);

    /** The decision for the log entry that ends at this position; null if there is none. Like a jar, it is needed to replay the log. */
    default @Nullable Quarantine quarantineAt(long position, long timeNs) {
        return null;
    }
}
