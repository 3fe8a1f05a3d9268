package io.lockstep.edge.inbox;

import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Severity;
import io.lockstep.events.alerts.Topic;
import java.util.Objects;
import java.util.Set;

/**
 * Selects the notifications that a user sees in the inbox.
 *
 * @param desktop whether an open dashboard also shows them as browser notifications
 */
public record NotificationPreferences(Severity minSeverity, Set<Topic> mutedTopics, boolean desktop) {
    public static final NotificationPreferences DEFAULT =
            new NotificationPreferences(Severity.INFO, Set.of(Topic.FILL), false);

    public NotificationPreferences {
        Objects.requireNonNull(minSeverity, "minSeverity");
        mutedTopics = Set.copyOf(mutedTopics);
    }

    public boolean selects(Notification notification) {
        return notification.severity().isAtLeast(minSeverity) && !mutedTopics.contains(notification.topic());
    }
}
