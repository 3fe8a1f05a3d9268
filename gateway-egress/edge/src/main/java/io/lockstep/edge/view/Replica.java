package io.lockstep.edge.view;

import io.lockstep.statemachine.wire.EngineHost;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An engine that follows the cell's log, and can be queried between two entries. */
@FunctionalInterface
public interface Replica {
    /** Runs a query on the caller's thread. It must be quick, because the replay waits for it. */
    <T extends @Nullable Object> T ask(Function<EngineHost, T> question);

    /** Whether it has stopped following the log, for example because its state differs from the members'. */
    default boolean hasFailed() {
        return false;
    }
}
