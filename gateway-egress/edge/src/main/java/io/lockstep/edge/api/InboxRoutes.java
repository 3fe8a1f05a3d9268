package io.lockstep.edge.api;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.MaxLength;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.inbox.Inbox;
import io.lockstep.edge.inbox.InboxUsers;
import io.lockstep.edge.inbox.NotificationPreferences;
import io.lockstep.edge.people.Scope;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Severity;
import io.lockstep.events.alerts.Topic;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The caller's notifications and notification preferences. */
public final class InboxRoutes {
    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1_000;

    @Doc("The notifications that the caller's preferences select")
    record InboxContent(
            @Doc("The conditions that hold now, newest first")
            List<Notification> firing,

            @Doc("The latest notifications, newest first") List<Notification> latest,
            @Doc("Notifications up to this time are read") Instant readUntil,
            int unread) {}

    record ReadMarker(
            @Doc("The id of the newest notification that was read")
            String id) {}

    @JsonTypeName("NotificationPreferences")
    record Preferences(
            Severity minSeverity,

            @Doc("Topics to hide, separated by commas; omitted if there are none") @MaxLength(400) @Nullable
            String mutedTopics,

            @Doc("Whether an open dashboard also shows browser notifications")
            boolean desktop) {}

    private final Inbox inbox;
    private final InboxUsers users;

    public InboxRoutes(Inbox inbox, InboxUsers users) {
        this.inbox = inbox;
        this.users = users;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/notifications", "List your notifications")
                        .requires(Scope.READ)
                        .query(QueryParameter.LIMIT)
                        .returns(InboxContent.class, this::content),
                Route.put("/v1/notifications/read", "Mark your notifications as read")
                        .requires(Scope.READ)
                        .body(ReadMarker.class)
                        .returnsNothing(this::markRead),
                Route.get("/v1/notification-preferences", "Get your notification preferences")
                        .requires(Scope.READ)
                        .returns(Preferences.class, this::preferences),
                Route.put("/v1/notification-preferences", "Set your notification preferences")
                        .requires(Scope.READ)
                        .body(Preferences.class)
                        .returns(Preferences.class, this::setPreferences));
    }

    private InboxContent content(Call call) {
        final int limit = call.limit(DEFAULT_LIMIT, MAX_LIMIT);
        final InboxUsers.User user = users.get(name(call));
        final List<Notification> latest = inbox.latest(user.preferences()::selects);
        return new InboxContent(
                inbox.firing(user.preferences()::selects),
                latest.subList(0, Math.min(limit, latest.size())),
                user.readUntil(),
                (int) latest.stream()
                        .filter(each -> each.time().isAfter(user.readUntil()))
                        .count());
    }

    /** Takes an id and not a time, so that a client cannot mark future notifications as read. */
    private Map<String, String> markRead(Call call) {
        final String id = call.body(ReadMarker.class).id();
        final Notification newest = inbox.latest(each -> each.id().equals(id)).stream()
                .findFirst()
                .orElseThrow(() -> Problem.invalid(
                        "id",
                        "must be the id of a notification in the inbox, but is \"" + id + "\"",
                        "Use the first id in latest from GET /v1/notifications."));
        users.markRead(name(call), newest.time());
        return Map.of();
    }

    private Preferences preferences(Call call) {
        final NotificationPreferences stored = users.get(name(call)).preferences();
        final String muted =
                stored.mutedTopics().stream().sorted().map(Topic::text).collect(Collectors.joining(","));
        return new Preferences(stored.minSeverity(), muted.isEmpty() ? null : muted, stored.desktop());
    }

    private Preferences setPreferences(Call call) {
        final Preferences body = call.body(Preferences.class);
        users.setPreferences(
                name(call),
                new NotificationPreferences(body.minSeverity(), topics(body.mutedTopics()), body.desktop()));
        return preferences(call);
    }

    private static Set<Topic> topics(@Nullable String text) {
        try {
            return text == null
                    ? Set.of()
                    : Stream.of(text.split(",", -1)).map(Topic::parse).collect(Collectors.toSet());
        } catch (IllegalArgumentException e) {
            throw Problem.invalid("mutedTopics", String.valueOf(e.getMessage()), "Use the listed topics.");
        }
    }

    private static String name(Call call) {
        return call.caller().person().name();
    }
}
