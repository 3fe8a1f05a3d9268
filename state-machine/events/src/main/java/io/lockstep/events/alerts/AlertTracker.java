package io.lockstep.events.alerts;

import io.lockstep.statemachine.engine.protection.StopState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Deduplicates alerts: a condition fires once and resolves once, however often it is seen. */
final class AlertTracker {
    private static final Duration REPEAT_WINDOW = Duration.ofMinutes(5);

    /** Allows for a bot's ordinary start or restart. */
    private static final Duration BOT_DELAY = Duration.ofSeconds(30);

    /** Allows for a backstop's replacement, also during a failover. */
    private static final Duration BACKSTOP_DELAY = Duration.ofSeconds(30);

    /** A planned restart explains an outage for this long. */
    private static final Duration RESTART_GRACE = Duration.ofMinutes(2);

    /** An outage that begins further from a restart has another cause. It can seem to precede it while a notifier is behind the log. */
    private static final Duration RESTART_ONSET = Duration.ofMinutes(1);

    private final Duration delay;
    private final Map<String, MonitorState.Condition> conditions = new TreeMap<>();
    private final Map<String, Instant> recentEvents;
    private volatile PlannedOutages planned = PlannedOutages.NONE;

    AlertTracker(Duration delay, MonitorState restored) {
        this.delay = delay;
        restored.conditions().forEach(each -> conditions.put(each.alert().key(), each));
        recentEvents = new TreeMap<>(restored.recentEvents());
    }

    void setPlanned(PlannedOutages source) {
        planned = source;
    }

    boolean isFiring(String key) {
        final MonitorState.Condition condition = conditions.get(key);
        return condition != null && condition.fired();
    }

    /**
     * @param present all conditions that hold now
     * @param outcomes by key: how a condition ended, if that is known
     */
    void update(Instant now, List<Alert> present, Map<String, String> outcomes, List<Notification> out) {
        final Set<String> absent = new TreeSet<>(conditions.keySet());
        for (final Alert alert : present) {
            absent.remove(alert.key());
            onPresent(now, alert, out);
        }
        absent.forEach(key -> onAbsent(now, key, outcomes.getOrDefault(key, ""), out));
    }

    /** The severity never falls, so the resolution reaches everyone who received the alert. */
    private void onPresent(Instant now, Alert seen, List<Notification> out) {
        final MonitorState.Condition known = conditions.get(seen.key());
        final Instant since = known == null ? now : known.since();
        final boolean hasFired = known != null && known.fired();
        final boolean wasCritical = known != null && hasFired && known.alert().severity() == Severity.CRITICAL;
        final Alert alert;
        if (seen.severity() == Severity.CRITICAL && !wasCritical && isPlanned(seen.topic(), since, now)) {
            alert = asPlanned(seen);
        } else {
            alert = known != null && known.alert().severity().isAtLeast(seen.severity())
                    ? seen.withSeverity(known.alert().severity())
                    : seen;
        }
        final boolean isSameTitle = known != null && known.alert().title().equals(alert.title());
        final boolean fires = hasFired ? !isSameTitle : hasLasted(alert, since, now);
        if (fires) {
            out.add(alert.toNotification(Notification.Status.FIRING, now));
        }
        conditions.put(alert.key(), new MonitorState.Condition(alert, since, hasFired || fires, null));
    }

    /** The grace counts from the start of the outage, so repeated restarts do not extend it. */
    private boolean isPlanned(Topic topic, Instant since, Instant now) {
        return now.isBefore(since.plus(RESTART_GRACE))
                && planned.startsOf(topic).stream()
                        .anyMatch(start -> Duration.between(start, since).abs().compareTo(RESTART_ONSET) < 0);
    }

    /** Its title differs, so the original fires if the outage lasts. */
    private static Alert asPlanned(Alert alert) {
        return new Alert(
                alert.topic(),
                alert.subject(),
                Severity.WARNING,
                alert.scopes(),
                alert.title() + " during a planned restart",
                alert.text() + " This becomes critical if it lasts for " + RESTART_GRACE.toMinutes() + " minutes.");
    }

    private void onAbsent(Instant now, String key, String outcome, List<Notification> out) {
        final MonitorState.Condition known = Objects.requireNonNull(conditions.remove(key));
        if (!known.fired()) {
            return;
        }
        final Instant endedAt = Objects.requireNonNullElse(known.endedAt(), now);
        if (hasLasted(known.alert(), endedAt, now)) {
            out.add(known.alert().toResolution(known.since(), endedAt, now, outcome));
        } else {
            conditions.put(key, new MonitorState.Condition(known.alert(), known.since(), true, endedAt));
        }
    }

    private boolean hasLasted(Alert alert, Instant since, Instant now) {
        if (alert.topic() == Topic.UNPROTECTED_POSITION) {
            return !now.isBefore(since.plusNanos(StopState.ALERT_DELAY_NS));
        } else if (alert.topic() == Topic.BOT_DOWN) {
            return !now.isBefore(since.plus(BOT_DELAY));
        } else if (alert.topic() == Topic.BACKSTOP) {
            return !now.isBefore(since.plus(BACKSTOP_DELAY));
        }
        return !alert.topic().isDebounced() || !now.isBefore(since.plus(delay));
    }

    /** Reports an event, unless one with the same key was reported in the last five minutes. */
    void onRepeatableEvent(Instant now, Alert alert, List<Notification> out) {
        recentEvents.values().removeIf(time -> !now.isBefore(time.plus(REPEAT_WINDOW)));
        if (recentEvents.putIfAbsent(alert.key(), now) == null) {
            out.add(alert.toNotification(Notification.Status.EVENT, now));
        }
    }

    List<MonitorState.Condition> conditions() {
        return List.copyOf(conditions.values());
    }

    Map<String, Instant> recentEvents() {
        return Map.copyOf(recentEvents);
    }
}
