package io.lockstep.edge;

import io.lockstep.events.stream.EventStreamException;
import io.lockstep.statemachine.wire.DivergenceException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** When an edge whose replica has failed starts again. A restart closes its clients' streams, so repeated ones back off. */
final class RestartPolicy {
    private static final long MIN_PAUSE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long MAX_PAUSE_NS = TimeUnit.MINUTES.toNanos(10);

    private long startedNs;
    private long pauseNs = MIN_PAUSE_NS;

    RestartPolicy(long nowNs) {
        startedNs = nowNs;
    }

    /** A divergence needs a person, and a restart from the members' snapshot would hide it. */
    boolean isDue(@Nullable Throwable failure, long nowNs) {
        return EventStreamException.isLostHistory(failure)
                || (failure != null && !(failure instanceof DivergenceException) && nowNs - startedNs >= pauseNs);
    }

    void onRestart(long nowNs) {
        pauseNs = nowNs - startedNs > 2 * MAX_PAUSE_NS ? MIN_PAUSE_NS : Math.min(2 * pauseNs, MAX_PAUSE_NS);
        startedNs = nowNs;
    }
}
