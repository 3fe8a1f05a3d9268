package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * A pending change was approved or dropped.
 *
 * @param person who decided
 * @param text the event as one line of English
 */
public record ChangeResolved(
        @JsonUnwrapped EventHeader header, long changeId, boolean approved, String person, String text)
        implements Notice {}
