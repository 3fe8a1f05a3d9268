package io.lockstep.venue;

import io.lockstep.gatewayingress.feed.SyntheticSource;
import java.io.IOException;
import java.util.Optional;

/** What brings the venue its market. Driven by one thread. */
interface Player extends AutoCloseable {
    /**
     * Plays what is due.
     *
     * @param nowNs of a clock that never steps
     * @return number of frames
     */
    int poll(long nowNs);

    /** How long it has nothing to play, as far as it knows: what comes from elsewhere rings. */
    long restNs(long nowNs);

    /** Empty for a recorded or live market. */
    default Optional<SyntheticSource.Frames> synthetic() {
        return Optional.empty();
    }

    /** Frames that were played. */
    long frames();

    /** Whether there will be nothing more. */
    boolean isFinished();

    @Override
    void close() throws IOException;
}
