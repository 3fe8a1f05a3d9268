package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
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
    private final Map<Integer, Long> suspectedNs = new HashMap<>();
    private Consumer<VenueShard> refresh = _ -> {};
    private String keyRejection = "";
    private long keyRejectedNs;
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

    /** @param action reads a shard's fees and margin terms again, which a rejection may show to be outdated */
    void onSuspect(Consumer<VenueShard> action) {
        refresh = refresh.andThen(action);
    }

    void suspect(VenueShard shard) {
        if (nowNs - suspectedNs.getOrDefault(shard.shardId(), 0L) >= PAUSE_NS) {
            suspectedNs.put(shard.shardId(), nowNs);
            refresh.accept(shard);
        }
    }

    /** @param cause empty after an accepted order */
    void setKeyRejection(String cause) {
        keyRejection = cause;
        keyRejectedNs = nowNs;
    }

    /** Empty unless a recent order was rejected because of the API key. */
    String keyRejection(long atNs) {
        return atNs - keyRejectedNs < PAUSE_NS ? keyRejection : "";
    }
}
