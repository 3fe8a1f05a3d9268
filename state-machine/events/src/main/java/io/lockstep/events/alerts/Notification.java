package io.lockstep.events.alerts;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.lockstep.codecs.DisplayNames;
import java.time.Instant;
import java.util.List;

/**
 * A message for people: a condition began or ended, or an event occurred.
 *
 * @param id identifies it across retries, restarts and instances
 * @param key is shared by the notifications that fire and resolve one condition
 * @param scopes the {@link ScopeLabels} of everything that it affects; empty for the whole cell
 */
public record Notification(
        String id,
        Instant time,
        Status status,
        Topic topic,
        Severity severity,
        String key,
        List<String> scopes,
        String title,
        String text) {
    /** A condition is firing and later resolved. An event has no end. */
    public enum Status {
        @JsonProperty("firing")
        FIRING,
        @JsonProperty("resolved")
        RESOLVED,
        @JsonProperty("event")
        EVENT
    }

    /** With the names for people in its title and text. The key and the scopes are for programs. */
    public Notification in(DisplayNames names) {
        return new Notification(id, time, status, topic, severity, key, scopes, names.in(title), names.in(text));
    }
}
