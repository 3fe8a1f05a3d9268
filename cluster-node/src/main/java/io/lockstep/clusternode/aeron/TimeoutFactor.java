package io.lockstep.clusternode.aeron;

import io.aeron.cluster.ElectionState;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The multiplier of {@link AdaptiveTimeouts}. Delays of the consensus thread and failed election rounds raise it, and calm lowers it. */
final class TimeoutFactor {
    private static final int DELAYS_PER_BALLOT = 4;
    private static final long HALF_LIFE_NS = TimeUnit.SECONDS.toNanos(10);

    private final long electionTimeoutNs;
    private final int max;
    private @Nullable ElectionState previous;
    private long previousNs;
    private long calmSinceNs;
    private int failedRounds;
    private int factor = 1;

    TimeoutFactor(long electionTimeoutNs, int max) {
        this.electionTimeoutNs = electionTimeoutNs;
        this.max = max;
    }

    /** To be called in each duty cycle. Returns the factor. */
    int update(long nowNs, ElectionState state) {
        if (previous == null && state == ElectionState.INIT) {
            return factor; // a start is slow on any machine
        }
        long needed = previous == null ? 1 : DELAYS_PER_BALLOT * (nowNs - previousNs) / electionTimeoutNs;
        // A single failure is usually a split vote.
        if (hasRoundFailed(state) && ++failedRounds > 1) {
            needed = Math.max(needed, 2L * factor);
        }
        factor = Math.clamp(needed, factor, max);
        if (state != ElectionState.CLOSED || needed > factor / 2) {
            calmSinceNs = nowNs;
        } else if (nowNs - calmSinceNs >= HALF_LIFE_NS) {
            calmSinceNs = nowNs;
            failedRounds = 0;
            factor = Math.max(1, factor / 2);
        }
        previous = state;
        previousNs = nowNs;
        return factor;
    }

    private boolean hasRoundFailed(ElectionState state) {
        if (state == ElectionState.CANVASS) {
            return previous == ElectionState.CANDIDATE_BALLOT;
        }
        return state == ElectionState.INIT && previous != ElectionState.INIT && previous != ElectionState.CLOSED;
    }
}
