package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.risk.ChangeKind;

/**
 * A change awaits four-eyes approval.
 *
 * @param person who requested it
 * @param text the event as one line of English
 */
public record ChangeProposed(
        @JsonUnwrapped EventHeader header, long changeId, ChangeKind kind, ScopeRef scope, String person, String text)
        implements Notice {}
