package io.lockstep.connect.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Severity;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One notification, or a digest of several, as plain text.
 *
 * @param id the notification's id; for a digest it is derived from all ids
 * @param cellName the setting {@code name}
 * @param link to the dashboard's inbox; empty if its URL is not set
 */
public record Message(
        String id,
        String cellName,
        String subject,
        String body,
        String link,
        List<Notification> notifications,
        VenueEnvironment mode) {
    private static final int MAX_SUBJECT_LENGTH = 200;
    private static final int MAX_DIGEST_LINES = 30;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);

    /** @param notifications at least one, of the same severity, oldest first */
    public static Message of(String cellName, String link, List<Notification> notifications) {
        final Notification first = notifications.getFirst();
        final int others = notifications.size() - 1;
        final String subject = truncate("[" + cellName + "] " + headline(first), MAX_SUBJECT_LENGTH);
        if (others == 0) {
            final String body = first.text() + "\n\n" + TIME.format(first.time());
            return new Message(first.id(), cellName, subject, body, link, List.of(first), VenueEnvironment.UNKNOWN);
        }
        final String ids = notifications.stream().map(Notification::id).collect(Collectors.joining());
        // The newest lines show the current state of a condition that fired and resolved repeatedly.
        final int omitted = Math.max(0, notifications.size() - MAX_DIGEST_LINES);
        final String lines = notifications.subList(omitted, notifications.size()).reversed().stream()
                .map(each -> TIME.format(each.time()) + " " + headline(each))
                .collect(Collectors.joining("\n"));
        return new Message(
                UUID.nameUUIDFromBytes(ids.getBytes(UTF_8)).toString(),
                cellName,
                subject + " (and " + others + " more)",
                lines + (omitted == 0 ? "" : "\nEarlier notifications that are not listed: " + omitted),
                link,
                List.copyOf(notifications),
                VenueEnvironment.UNKNOWN);
    }

    /** Begins the subject with PAPER, TESTNET or LIVE, if that is known. */
    public Message in(@Nullable VenueEnvironment environment) {
        return environment == null || environment == VenueEnvironment.UNKNOWN
                ? this
                : new Message(id, cellName, "[" + environment + "] " + subject, body, link, notifications, environment);
    }

    private static String headline(Notification notification) {
        final Enum<?> label =
                notification.status() == Notification.Status.RESOLVED ? notification.status() : notification.severity();
        return label.name() + ": " + notification.title().replaceAll("\\p{Cntrl}", " ");
    }

    Severity severity() {
        return notifications.getFirst().severity();
    }

    /** Whether it is worth no interruption: information, or only resolutions. */
    boolean isQuiet() {
        return severity() == Severity.INFO
                || notifications.stream().allMatch(each -> each.status() == Notification.Status.RESOLVED);
    }

    String bodyWithLink() {
        return link.isEmpty() ? body : body + "\n" + link;
    }

    /** Subject, body and link, for services without a subject field. */
    String text(int maxLength) {
        return truncate(subject + "\n" + bodyWithLink(), maxLength);
    }

    /** Never splits a surrogate pair. The ellipsis is ASCII, because other characters more than double the cost of an SMS. */
    static String truncate(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        final int end = maxLength - "...".length();
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + "...";
    }
}
