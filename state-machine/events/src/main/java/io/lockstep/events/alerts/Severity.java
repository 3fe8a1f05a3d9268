package io.lockstep.events.alerts;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/** The urgency of a notification, in ascending order. */
public enum Severity {
    @JsonProperty("info")
    INFO,
    @JsonProperty("warning")
    WARNING,
    @JsonProperty("critical")
    CRITICAL;

    public boolean isAtLeast(Severity other) {
        return compareTo(other) >= 0;
    }

    /** Its name in settings and JSON. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
