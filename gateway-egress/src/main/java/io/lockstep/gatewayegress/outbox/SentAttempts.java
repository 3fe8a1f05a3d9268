package io.lockstep.gatewayegress.outbox;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What a gateway has sent, or was about to, as it must know it after a crash. */
public interface SentAttempts {
    /** Of a gateway that cannot crash: it has nothing to remember, and proves nothing. */
    SentAttempts NONE = new SentAttempts() {
        @Override
        public void beforeSend(AttemptId id) {}

        @Override
        public boolean provesNotSent(AttemptId id, long committedTimeNs) {
            return false;
        }

        @Override
        public long knowsSinceNs() {
            return 0;
        }
    };

    /** @param grantedNs on the log's clock */
    default void onLease(long grantedNs) {}

    /** Writes down that an attempt is about to be sent; the send must not happen where this throws. */
    void beforeSend(AttemptId id) throws IOException;

    /** Whether an attempt committed at a time is proven never to have been sent by this gateway. */
    boolean provesNotSent(AttemptId id, long committedTimeNs);

    /** The highest order id that it has; 0 if it is empty. */
    default long highestOrderId() {
        return 0;
    }

    /** Its last record; null if it is empty. */
    default @Nullable AttemptId last() {
        return null;
    }

    /** Since when it is written. */
    long knowsSinceNs();
}
