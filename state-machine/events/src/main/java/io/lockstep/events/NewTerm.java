package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * A leader was elected; it can be the previous leader.
 *
 * @param text the event as one line of English
 */
public record NewTerm(@JsonUnwrapped EventHeader header, long termId, int leaderMemberId, String text)
        implements Notice {}
