package io.lockstep.events.alerts;

import io.lockstep.codecs.DisplayNames;
import io.lockstep.events.Anomaly;
import io.lockstep.events.ChangeResolved;
import io.lockstep.events.Cursor;
import io.lockstep.events.DifferenceFound;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.InputResult;
import io.lockstep.events.NewTerm;
import io.lockstep.events.Notice;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.statemachine.engine.AnomalyKind;
import io.lockstep.statemachine.headline.Headline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Applies the alert rules to an event stream. It checks the engine's state once in each second of log time, and after each entry
 * that changes a trading state, a strategy or an approval. Only log time counts, so a replay yields the same notifications.
 */
public final class AlertMonitor implements EventListener {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    /** Receives the results on the stream's thread. */
    @FunctionalInterface
    public interface Sink {
        /**
         * Called at least once in each second of log time.
         *
         * @param notifications the new ones; often none
         * @param state continues after them. It may be requested only during this call
         */
        void accept(List<Notification> notifications, Supplier<MonitorState> state);
    }

    private record Rules(
            EventContext context,
            RiskConditions risks,
            OutageConditions outages,
            EventAlerts events,
            BackstopAlerts backstops,
            OutsideReductions reductions,
            DailySummary summary) {}

    private final Thresholds thresholds;
    private final Supplier<Set<Integer>> disconnectedAccounts;
    private final Sink sink;
    private final AlertTracker tracker;
    private final CapacityTrend trend;
    private final MonitorState.@Nullable Day restoredDay;
    private final long notBeforeNs;
    private final List<Event> entryEvents = new ArrayList<>();
    private final Map<String, Alert> differences = new TreeMap<>();
    private @Nullable Rules rules;
    private @Nullable Alert finishedDay;
    private long checkedSecond;
    private boolean hasGap;
    private String openPositionsInLog = "";
    private volatile String openPositions = "";
    private volatile List<String> members = List.of();
    private volatile List<Alert> external = List.of();
    private volatile UnaryOperator<List<Alert>> redundancy = UnaryOperator.identity();

    /**
     * @param restored the stream must begin at its {@link MonitorState#streamStart}, or anywhere if it has no cursor
     * @param disconnectedAccounts those whose gateway has no connection to the venue, which the log does not record
     */
    public AlertMonitor(
            Thresholds thresholds, MonitorState restored, Supplier<Set<Integer>> disconnectedAccounts, Sink sink) {
        this.thresholds = thresholds;
        this.disconnectedAccounts = disconnectedAccounts;
        this.sink = sink;
        tracker = new AlertTracker(thresholds.delay(), restored);
        trend = new CapacityTrend(restored.capacities());
        restoredDay = restored.day();
        notBeforeNs = restored.cursor() == null ? EpochNanos.of(restored.time()) : 0;
        checkedSecond = restored.cursor() == null ? -1 : restored.time().getEpochSecond();
        restored.conditions().stream()
                .map(MonitorState.Condition::alert)
                .filter(alert -> alert.topic() == Topic.LEDGER_DIFFERENCE)
                .forEach(alert -> differences.put(alert.key(), alert));
    }

    @Override
    public Set<EventKind> kinds() {
        return EnumSet.of(
                EventKind.FILL,
                EventKind.POSITION_UPDATED,
                EventKind.TRADING_STATE_CHANGED,
                EventKind.STRATEGY_CHANGED,
                EventKind.CHANGE_PROPOSED,
                EventKind.CHANGE_RESOLVED,
                EventKind.DIFFERENCE_FOUND,
                EventKind.ANOMALY,
                EventKind.INPUT_RESULT,
                EventKind.NEW_TERM);
    }

    @Override
    public void onStart(EventContext context) {
        final boolean isAtCursor = rules == null && !hasGap;
        rules = new Rules(
                context,
                new RiskConditions(context, thresholds.lossLimitPercent()),
                new OutageConditions(context),
                new EventAlerts(context),
                new BackstopAlerts(context),
                new OutsideReductions(context),
                new DailySummary(context, isAtCursor ? restoredDay : null));
    }

    /** The events in the gap are lost, but the conditions that still hold are found in the snapshot after it. */
    @Override
    public void onGap(long from, long to) {
        hasGap = true;
    }

    @Override
    public void onEntryStart(long position, long timeNs) {
        entryEvents.clear();
        finishedDay = rules().summary().onEntryStart(position, timeNs);
    }

    @Override
    public void onEvent(Event event) {
        rules().summary().onEvent(event);
        entryEvents.add(event);
    }

    @Override
    public void onEntryEnd(long position, long timeNs) {
        final boolean isNewSecond = timeNs / SECOND_NS != checkedSecond;
        if (!isNewSecond && entryEvents.isEmpty()) {
            return;
        }
        for (final Event event : entryEvents) {
            if (event instanceof DifferenceFound found) {
                final Alert alert = rules().events().difference(found);
                differences.put(alert.key(), alert);
            }
        }
        final List<Alert> reductions = rules().reductions().afterEntry(position, entryEvents);
        if (timeNs < notBeforeNs) {
            return;
        }
        final long uncheckedNs = checkedSecond < 0 ? timeNs : checkedSecond * SECOND_NS;
        checkedSecond = timeNs / SECOND_NS;
        final Instant now = EpochNanos.toInstant(timeNs);
        final List<Notification> notifications = new ArrayList<>();
        addEvents(now, notifications);
        reductions.forEach(alert -> notifications.add(alert.toNotification(Notification.Status.EVENT, now)));
        if (isNewSecond) {
            rules().backstops()
                    .cancelled(uncheckedNs, checkedSecond * SECOND_NS)
                    .forEach(alert -> tracker.onRepeatableEvent(now, alert, notifications));
        }
        if (isNewSecond || entryEvents.stream().anyMatch(Notice.class::isInstance)) {
            tracker.update(now, conditions(), outcomes(), notifications);
            final String positions =
                    rules().risks().positions(rules().context().state().scopes().total(), false);
            if (!positions.equals(openPositionsInLog)) {
                openPositionsInLog = positions;
                openPositions = rules().context().names().forDisplay().in(positions);
            }
        }
        if (!notifications.isEmpty()) {
            final DisplayNames names = rules().context().names().forDisplay();
            notifications.replaceAll(each -> each.in(names));
        }
        sink.accept(notifications, () -> state(position, now));
    }

    private void addEvents(Instant now, List<Notification> out) {
        if (finishedDay != null) {
            out.add(finishedDay.toNotification(Notification.Status.EVENT, now));
        }
        for (final Event event : entryEvents) {
            if (event instanceof Fill fill) {
                out.add(rules().events().fill(fill).toNotification(Notification.Status.EVENT, now));
            } else if (event instanceof NewTerm term && term.termId() > 0) {
                out.add(EventAlerts.election(term, addressOf(term.leaderMemberId()))
                        .toNotification(Notification.Status.EVENT, now));
            } else if (event instanceof Anomaly anomaly && anomaly.kind() != AnomalyKind.STRATEGY_FAULT) {
                tracker.onRepeatableEvent(now, rules().events().anomaly(anomaly), out);
            } else if (event instanceof InputResult result) {
                EventAlerts.rejectedSignal(result)
                        .ifPresent(alert -> out.add(alert.toNotification(Notification.Status.EVENT, now)));
            }
        }
    }

    private List<Alert> conditions() {
        differences.values().removeIf(alert -> !rules().events().isUnresolved(alert));
        final List<Alert> alerts = new ArrayList<>(differences.values());
        alerts.addAll(external);
        alerts.addAll(redundancy.apply(tracker.conditions().stream()
                .map(MonitorState.Condition::alert)
                .filter(alert -> alert.topic() == Topic.REDUNDANCY)
                .toList()));
        rules().risks().addTo(alerts, tracker);
        rules().outages().addTo(alerts, disconnectedAccounts.get(), this::addressOf);
        new CapacityConditions(rules().context().state(), trend).addTo(alerts);
        return alerts;
    }

    private Map<String, String> outcomes() {
        final Map<String, String> outcomes = new HashMap<>();
        for (final Event event : entryEvents) {
            if (event instanceof ChangeResolved change) {
                outcomes.put(
                        Alert.key(Topic.APPROVAL_PENDING, Long.toString(change.changeId())),
                        (change.approved() ? "Approved by " : "Dropped by ") + change.person() + ".");
            }
        }
        return outcomes;
    }

    /** To be called at the end of an entry, with its position and time. */
    public MonitorState state(long position, Instant now) {
        return new MonitorState(
                rules().context().cell(),
                Cursor.endOf(position),
                now,
                tracker.conditions(),
                tracker.recentEvents(),
                rules().summary().day(),
                Headline.environment(rules().context().state()),
                trend.samples());
    }

    /** Sets the conditions that the log does not record. Any thread may call it. */
    public void setExternal(List<Alert> conditions) {
        external = conditions;
    }

    /** Sets the members' addresses by id, which the log does not record. Any thread may call it. */
    public void setMembers(List<String> addresses) {
        members = addresses;
    }

    /** A sentence after a space; empty if the address is unknown. */
    private String addressOf(int member) {
        final List<String> known = members;
        return member >= 0 && member < known.size() ? " Member " + member + " runs at " + known.get(member) + "." : "";
    }

    /** Sets the source of {@link Topic#REDUNDANCY}, which maps its previous conditions to the current ones. Any thread may call it. */
    public void setRedundancy(UnaryOperator<List<Alert>> source) {
        redundancy = source;
    }

    /** Makes the outage of a planned restart a warning at first. Any thread may call it. */
    public void setPlanned(PlannedOutages source) {
        tracker.setPlanned(source);
    }

    /** The latest positions, for {@link ClusterWatch#setPositions}. Any thread may call it. */
    public String openPositions() {
        return openPositions;
    }

    private Rules rules() {
        return Objects.requireNonNull(rules, "the stream has not started");
    }
}
