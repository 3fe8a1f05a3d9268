package io.lockstep.edge.stream;

import io.lockstep.edge.view.ResumeToken;
import org.jspecify.annotations.Nullable;

/**
 * A batch of events, or a snapshot.
 *
 * @param message null if there are no new events
 * @param last the cursor from which the client continues
 * @param hasMore whether further events may already exist
 */
record Delivery(@Nullable Message message, ResumeToken last, boolean hasMore) {}
