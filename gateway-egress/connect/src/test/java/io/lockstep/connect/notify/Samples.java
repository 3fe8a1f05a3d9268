package io.lockstep.connect.notify;

import io.lockstep.connect.ConnectConfig;
import io.lockstep.connect.endpoint.DeliveryException;
import io.lockstep.connect.notify.channel.Destination;
import io.lockstep.events.alerts.Alert;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Severity;
import io.lockstep.events.alerts.Topic;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Settings and notifications for tests. */
final class Samples {
    static final Instant START = Instant.parse("2026-01-05T12:00:00Z");

    private Samples() {}

    static NotifySettings settings(List<String> settings, String... more) {
        final List<String> all =
                Stream.concat(settings.stream(), Stream.of(more)).toList();
        return Objects.requireNonNull(ConnectConfig.load(null, all).notifications());
    }

    static Notification notification(
            Topic topic, Severity severity, Notification.Status status, String title, Instant time) {
        return new Alert(topic, title, severity, List.of(), title, "Details.").toNotification(status, time);
    }

    static Notification halt(String title) {
        return notification(Topic.HALT, Severity.CRITICAL, Notification.Status.FIRING, title, START);
    }

    static Notification fill(int number, Instant time) {
        return notification(Topic.FILL, Severity.INFO, Notification.Status.EVENT, "Fill " + number, time);
    }

    /** Sends one message to every destination. */
    static void send(NotifySettings settings, Notification... notifications)
            throws DeliveryException, InterruptedException {
        for (final Destination destination : settings.destinations()) {
            destination.send(settings.message(List.of(notifications)));
        }
    }
}
