package io.lockstep.connect.notify;

import com.typesafe.config.Config;
import io.lockstep.connect.endpoint.Section;
import io.lockstep.connect.notify.channel.Destination;
import io.lockstep.connect.notify.channel.Destinations;
import io.lockstep.connect.notify.channel.Message;
import io.lockstep.events.alerts.Alert;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Severity;
import io.lockstep.events.alerts.Thresholds;
import io.lockstep.events.alerts.Topic;
import io.lockstep.process.HostPort;
import io.lockstep.process.secrets.Secrets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@code ops/config/notify.conf}.
 *
 * @param link to the dashboard's inbox; empty if its URL is not set
 * @param heartbeat null if its URL is not set
 */
public record NotifySettings(
        String name,
        String link,
        List<Destination> destinations,
        List<Rule> rules,
        Thresholds thresholds,
        Duration maxAge,
        @Nullable Destination heartbeat,
        Duration heartbeatInterval,
        boolean heartbeatStopsOnCritical,
        List<HostPort> gateways,
        List<HostPort> instances,
        Duration takeoverAfter,
        Path stateFile) {
    /**
     * @param connect the settings of the process
     * @return null if neither a channel nor the heartbeat is enabled
     */
    public static @Nullable NotifySettings of(Config connect, Secrets secrets) {
        final Section notify = new Section(connect.getConfig("notify"), "notify", secrets);
        final List<Destination> destinations = Destinations.of(notify);
        final List<String> channelNames =
                destinations.stream().map(Destination::channelName).distinct().toList();
        final List<Rule> rules = notify.sections("rules").stream()
                .map(rule -> Rule.of(rule, channelNames))
                .toList();
        final NotifySettings settings = new NotifySettings(
                notify.text("name", "[^\\p{Cntrl}]{1,40}", "one line of 1 to 40 characters"),
                notify.text("dashboard-url").isEmpty() ? "" : notify.url("dashboard-url") + "/#inbox",
                destinations,
                rules.isEmpty() ? Rule.defaults(destinations) : rules,
                new Thresholds(
                        notify.number("loss-limit-percent", 20, 99),
                        notify.duration("delay", 1),
                        notify.duration("cluster-timeout", 1)),
                notify.duration("max-age", 60),
                Destinations.heartbeat(notify.section("heartbeat")),
                notify.section("heartbeat").duration("interval", 1),
                connect.getBoolean("notify.heartbeat.stop-on-critical"),
                addresses(notify, "gateways"),
                addresses(notify, "instances"),
                notify.duration("takeover-after", 2),
                Path.of(connect.getString("data-dir"), "notify", "state.json"));
        return destinations.isEmpty() && settings.heartbeat == null ? null : settings;
    }

    private static List<HostPort> addresses(Section notify, String name) {
        final List<HostPort> addresses = notify.list(name).stream()
                .map(text -> HostPort.parse("notify." + name, text))
                .toList();
        for (final HostPort address : addresses) {
            if (!address.host().matches("[A-Za-z0-9.-]+|\\[.*]") || address.port() > 65_535) {
                throw notify.invalid(name, "must list host names or addresses with a port, but lists " + address);
            }
        }
        return addresses;
    }

    List<Destination> destinationsAndHeartbeat() {
        return Stream.concat(destinations.stream(), Stream.ofNullable(heartbeat))
                .toList();
    }

    boolean routes(Notification notification, Destination destination) {
        return rules.stream().anyMatch(rule -> rule.routes(notification, destination.channelName()));
    }

    Message message(List<Notification> notifications) {
        return Message.of(name, link, notifications);
    }

    /** A message about the notifier itself. */
    static Notification ownNotification(Severity severity, String title, String text, Instant now) {
        return new Alert(Topic.NOTIFIER, "self", severity, List.of(), title, text)
                .toNotification(Notification.Status.EVENT, now);
    }
}
