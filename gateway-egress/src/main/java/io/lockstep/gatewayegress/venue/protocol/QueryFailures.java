package io.lockstep.gatewayegress.venue.protocol;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs account queries that fail, at most once a minute for each kind of query. Their callers retry silently, and an account does
 * not trade until they succeed, so this log line is the operator's only hint at the cause.
 */
final class QueryFailures {
    private static final Logger LOG = LoggerFactory.getLogger(QueryFailures.class);
    private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(1);

    private final Venue venue;
    private final Map<String, Long> loggedNs = new HashMap<>();

    QueryFailures(Venue venue) {
        this.venue = venue;
    }

    /** Returns a callback that logs a failure and passes every response on to {@code then}. */
    <T> Consumer<VenueAnswer<T>> logging(long nowNs, String query, Consumer<VenueAnswer<T>> then) {
        return answer -> {
            if (answer instanceof VenueAnswer.Unknown<T>(var why)) {
                log(nowNs, query, why);
            } else if (answer instanceof VenueAnswer.Refused<T>(var code, var message)
                    && code != VenueSession.NOT_CONNECTED) {
                log(nowNs, query, "rejected with " + code + " " + message);
            }
            then.accept(answer);
        };
    }

    private void log(long nowNs, String query, String cause) {
        final Long lastNs = loggedNs.get(query);
        if (lastNs == null || nowNs - lastNs >= REPEAT_NS) {
            loggedNs.put(query, nowNs);
            LOG.warn("{}: cannot read the account's {}, will retry: {}", venue, query, cause);
        }
    }
}
