package io.lockstep.connect.notify;

import com.typesafe.config.ConfigFactory;
import io.lockstep.connect.endpoint.Section;
import io.lockstep.connect.notify.channel.Destination;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.ScopeLabels;
import io.lockstep.events.alerts.Severity;
import io.lockstep.events.alerts.Topic;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Routes notifications to channels. An empty set or list matches everything.
 *
 * @param scopes labels as in {@link ScopeLabels}. A notification about the whole cell matches all of them
 */
record Rule(Set<Topic> topics, Severity minSeverity, List<String> scopes, List<String> channels) {
    static Rule of(Section given, List<String> channelNames) {
        final Section section =
                given.withDefaults(ConfigFactory.empty(), "topics", "min-severity", "scopes", "channels");
        final Set<Topic> topics;
        try {
            topics = section.list("topics").stream().map(Topic::parse).collect(Collectors.toSet());
        } catch (IllegalArgumentException e) {
            throw section.invalid("topics", String.valueOf(e.getMessage()));
        }
        for (final String scope : section.list("scopes")) {
            if (!ScopeLabels.PATTERN.matcher(scope).matches()) {
                throw section.invalid(
                        "scopes",
                        "may list \"account:ID\", \"instrument:NAME\", \"shard:NAME\" and \"strategy:NAME\", but lists \""
                                + scope + "\"");
            }
        }
        for (final String channel : section.list("channels")) {
            if (!channelNames.contains(channel)) {
                throw section.invalid(
                        "channels",
                        "may list the enabled channels " + channelNames + ", but lists \"" + channel + "\"");
            }
        }
        final String severity = section.text("min-severity", "(?i)|info|warning|critical", "info, warning or critical");
        return new Rule(
                topics,
                severity.isEmpty() ? Severity.INFO : Severity.valueOf(severity.toUpperCase(Locale.ROOT)),
                section.list("scopes"),
                section.list("channels"));
    }

    /** Critical notifications go everywhere. Warnings and the daily summary go to all channels except SMS. */
    static List<Rule> defaults(List<Destination> destinations) {
        final Rule critical = new Rule(Set.of(), Severity.CRITICAL, List.of(), List.of());
        final List<String> withoutSms = destinations.stream()
                .filter(destination -> !destination.isSms())
                .map(Destination::channelName)
                .toList();
        return withoutSms.isEmpty()
                ? List.of(critical)
                : List.of(
                        critical,
                        new Rule(Set.of(), Severity.WARNING, List.of(), withoutSms),
                        new Rule(Set.of(Topic.DAILY_SUMMARY), Severity.INFO, List.of(), withoutSms));
    }

    boolean routes(Notification notification, String channel) {
        return (channels.isEmpty() || channels.contains(channel))
                && (topics.isEmpty() || topics.contains(notification.topic()))
                && notification.severity().isAtLeast(minSeverity)
                && (scopes.isEmpty()
                        || notification.scopes().isEmpty()
                        || notification.scopes().stream()
                                .anyMatch(label -> scopes.stream().anyMatch(label::equalsIgnoreCase)));
    }
}
