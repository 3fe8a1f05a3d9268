package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells operators in the venue's own words why it refused an order: the log has only its number. The same number again is told
 * once a minute, because some strategies live with refusals.
 */
final class Refusals {
    private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);
    private static final long PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    private final Map<Integer, Long> toldNs = new HashMap<>();
    private long nowNs;

    void at(long newNowNs) {
        nowNs = newNowNs;
    }

    void tell(AttemptId id, int code, String message) {
        final Long before = toldNs.get(code);
        if (before == null || nowNs - before >= PAUSE_NS) {
            toldNs.put(code, nowNs);
            LOG.warn("{} rejected by the venue: {} {}", id, code, message);
        }
    }
}
