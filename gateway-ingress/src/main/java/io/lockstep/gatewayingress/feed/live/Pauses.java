package io.lockstep.gatewayingress.feed.live;

import io.lockstep.process.net.Failure;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * How long to wait before the next attempt to connect: at first hardly, then twice as long each time. The pause stays short during an
 * outage, because stops have no prices until the feed is back. It grows to a minute if the exchange rejects the attempts. A part of
 * it is random, so that all who lost an exchange at the same moment do not come back at the same moment.
 */
final class Pauses {
    private static final long FIRST_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long LONGEST_NS = TimeUnit.MINUTES.toNanos(1);

    /** A market then gets about 80 attempts in five minutes, so a long outage does not use up its {@link ConnectPace}. */
    private static final long OUTAGE_NS_PER_CONNECTION = TimeUnit.SECONDS.toNanos(5);

    private static final long MAX_RETRY_AFTER_SECONDS = TimeUnit.HOURS.toSeconds(1);

    private final RandomGenerator random;
    private final long outageNs;
    private long nextNs = FIRST_NS;

    /** @param connections how many the feed has to this market */
    Pauses(RandomGenerator random, int connections) {
        this.random = random;
        outageNs = Math.min(connections * OUTAGE_NS_PER_CONNECTION, LONGEST_NS);
    }

    /**
     * From half of the pause to all of it, or the failure's Retry-After if that is longer.
     *
     * @param failure null if the connection was only closed
     */
    long next(@Nullable Failure failure) {
        final boolean isRejected = failure != null && failure.status() / 100 == 4;
        final long pauseNs = Math.min(nextNs, isRejected ? LONGEST_NS : outageNs);
        nextNs = 2 * pauseNs;
        final long askedSeconds = failure == null ? 0 : Math.min(failure.retryAfterSeconds(), MAX_RETRY_AFTER_SECONDS);
        return Math.max(pauseNs / 2 + random.nextLong(pauseNs / 2), TimeUnit.SECONDS.toNanos(askedSeconds));
    }

    /** It went well: the next one begins anew. */
    void reset() {
        nextNs = FIRST_NS;
    }
}
