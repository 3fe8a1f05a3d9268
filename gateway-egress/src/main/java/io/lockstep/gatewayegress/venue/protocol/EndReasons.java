package io.lockstep.gatewayegress.venue.protocol;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.gatewayegress.outbox.AttemptId;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why a venue rejected or removed a backstop after acknowledging it. The replicated log has no field for that. */
public final class EndReasons {
    private static final Logger LOG = LoggerFactory.getLogger(EndReasons.class);

    /** The venues' values for no reason, and for a requested cancellation. */
    private static final Set<String> ORDINARY =
            Set.of("", "0", "NONE", "UNKNOWN", "EC_NoError", "EC_PerCancelRequest", "CancelByUser");

    private EndReasons() {}

    public static void log(String clientOrderId, FlatJson json, String prefix, String... fields) {
        for (final String field : fields) {
            final String reason = json.optional(json.path(prefix, field));
            final ClientOrderId id = ORDINARY.contains(reason) ? null : ClientOrderId.find(clientOrderId);
            if (id != null && AttemptId.of(id).isStop()) {
                LOG.warn("{} was ended by the venue: {} {}", AttemptId.of(id), field, reason);
            }
        }
    }
}
