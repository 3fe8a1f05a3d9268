package io.lockstep.events.alerts;

import java.time.Instant;
import java.util.List;

/** The restarts that operators have announced, which the log does not record. */
@FunctionalInterface
public interface PlannedOutages {
    PlannedOutages NONE = _ -> List.of();

    /** The times of the latest restarts that can cause alerts of this topic. Must not block. */
    List<Instant> startsOf(Topic topic);
}
