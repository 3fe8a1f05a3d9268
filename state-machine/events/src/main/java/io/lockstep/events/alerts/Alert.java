package io.lockstep.events.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;

/**
 * A condition that holds, or an event that occurred.
 *
 * @param subject distinguishes it from other alerts of its topic, for example by a shard's name
 * @param scopes the {@link ScopeLabels} of everything that it affects; empty for the whole cell
 * @param title one line. A condition fires again when its title changes, so that has no changing figures
 */
public record Alert(Topic topic, String subject, Severity severity, List<String> scopes, String title, String text) {
    /** The same for all notifications about one condition. */
    public String key() {
        return key(topic, subject);
    }

    static String key(Topic topic, String subject) {
        return topic.text() + "/" + subject;
    }

    Alert withSeverity(Severity newSeverity) {
        return new Alert(topic, subject, newSeverity, scopes, title, text);
    }

    /** The id depends only on the arguments and the key, so all readers of a log compute the same one. */
    public Notification toNotification(Notification.Status status, Instant time) {
        final String id = UUID.nameUUIDFromBytes((key() + " " + status + " " + time + " " + title).getBytes(UTF_8))
                .toString();
        return new Notification(
                id, time.truncatedTo(ChronoUnit.MILLIS), status, topic, severity, key(), scopes, title, text);
    }

    /** @param outcome precedes the duration; empty if there is nothing to add */
    Notification toResolution(Instant since, Instant until, Instant now, String outcome) {
        final long seconds = Math.max(0, Duration.between(since, until).toSeconds());
        final String duration = seconds < 120
                ? seconds + " s"
                : seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h " + seconds / 60 % 60 + " min";
        return new Alert(topic, subject, severity, scopes, title, (outcome + " It lasted " + duration + ".").strip())
                .toNotification(Notification.Status.RESOLVED, now);
    }
}
