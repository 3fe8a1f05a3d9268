package io.lockstep.edge.view;

import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.statemachine.wire.EngineHost;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An engine that follows the cell's log, and can be queried between two entries. */
@FunctionalInterface
public interface Replica {
    /** Runs a query on the caller's thread. It must be quick, because the replay waits for it. */
    <T extends @Nullable Object> T ask(Function<EngineHost, T> question);

    /** Whether its state may be out of date: it replays the log, or the cell is down. An empty replica is at behaviour level 1. */
    default boolean isBehind() {
        return ask(EngineHost::inputCount) == 0;
    }

    /** The response to a request that needs the current state while the replica is behind. */
    static Problem notCurrent() {
        return new Problem(ProblemType.NOT_READY, "the edge is still replaying the cell's log, or the cell is down")
                .withRemedy(
                        "Try again, and check that the cluster has a leader. lockstep command works without the edge.")
                .withHeader("Retry-After", "5");
    }

    /**
     * Waits for a cell or an edge that is still starting.
     *
     * @throws Problem after a minute
     */
    default void awaitCurrent() {
        final long untilNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (isBehind()) {
            if (hasFailed() || System.nanoTime() - untilNs > 0) {
                throw notCurrent();
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    /** Whether it has stopped following the log, for example because its state differs from the members'. */
    default boolean hasFailed() {
        return false;
    }
}
