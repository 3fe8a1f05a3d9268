package io.lockstep.connect.notify;

import io.lockstep.connect.endpoint.DeliveryException;
import io.lockstep.connect.notify.channel.Destination;
import io.lockstep.events.alerts.ClusterWatch;
import io.lockstep.events.alerts.MonitorState;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Severity;
import io.lockstep.events.alerts.Topic;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state of the active notifier: the monitor's progress and a queue for each destination. Thread-safe. */
final class Outbox {
    private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

    private static final class Route {
        private final Destination destination;
        private final DeliveryQueue queue;
        private long sent;
        private long failures;
        private String error = "";

        private Route(Destination destination, NotifySettings settings) {
            this.destination = destination;
            queue = new DeliveryQueue(
                    destination.maxPerMinute(), destination.maxPerDay(settings.destinations()), settings.maxAge());
        }
    }

    private final NotifySettings settings;
    private final Map<String, Route> routes = new LinkedHashMap<>();
    private final ClusterWatch cluster;
    private final long term;
    private long revision;
    private long deliveries;
    private MonitorState monitor;

    /** Begins the term after the restored one. */
    Outbox(NotifySettings settings, NotifierState restored) {
        this.settings = settings;
        term = restored.term() + 1;
        deliveries = restored.deliveries();
        monitor = restored.monitor();
        cluster = new ClusterWatch(settings.thresholds().clusterTimeout(), restored.clusterLostAt());
        settings.destinations().forEach(each -> routes.put(each.id(), new Route(each, settings)));
        // What waits for a destination that was removed goes to the new ones: typically, a wrong address was corrected.
        final List<Notification> orphans = restored.pending().entrySet().stream()
                .filter(queue -> !routes.containsKey(queue.getKey()))
                .flatMap(queue -> queue.getValue().stream())
                .distinct()
                .sorted(Comparator.comparing(Notification::time))
                .toList();
        routes.forEach((id, route) -> {
            route.queue.restoreDailyBudgets(restored.dailyBudgets().getOrDefault(id, Map.of()));
            final List<Notification> pending = restored.pending().get(id);
            if (pending == null) {
                enqueue(route, orphans);
            } else {
                pending.forEach(route.queue::add);
            }
        });
    }

    /** Queues notifications together with the state that follows them. */
    synchronized void add(List<Notification> notifications, MonitorState newMonitor) {
        monitor = newMonitor;
        revision++;
        routes.values().forEach(route -> enqueue(route, notifications));
        for (final Notification each : notifications) {
            if (each.topic() != Topic.FILL) {
                LOG.info("{} {} {}: {}", each.status(), each.severity(), each.key(), each.title());
            }
        }
    }

    private void enqueue(Route route, List<Notification> notifications) {
        notifications.stream()
                .filter(each -> settings.routes(each, route.destination))
                .forEach(route.queue::add);
    }

    /** See {@link ClusterWatch#check}. */
    synchronized void checkCluster(Instant now, long progress) {
        final List<Notification> changes =
                cluster.check(now, progress, monitor.cursor() == null ? Instant.EPOCH : monitor.time());
        if (!changes.isEmpty()) {
            add(changes, monitor);
        }
    }

    synchronized void setPositions(String text) {
        cluster.setPositions(text);
    }

    synchronized MonitorState monitor() {
        return monitor;
    }

    /** See {@link DeliveryQueue#next}. */
    synchronized List<Notification> next(Destination destination, Instant now) {
        return route(destination).queue.next(now, monitor.time().isBefore(now.minus(settings.maxAge())));
    }

    synchronized void onSent(Destination destination, List<Notification> sent, Instant now) {
        final Route route = route(destination);
        route.queue.onSent(sent, now);
        route.sent++;
        deliveries++;
        revision++;
        if (!route.error.isEmpty()) {
            LOG.info("{} accepts messages again", destination.id());
            route.error = "";
        }
    }

    synchronized void onFailure(Destination destination, DeliveryException failure, Instant now) {
        final Route route = route(destination);
        final String error = String.valueOf(failure.getMessage());
        route.queue.onFailure(now, failure.retryAfter());
        route.failures++;
        if (!error.equals(route.error)) {
            LOG.warn("cannot send to {}, and will retry: {}", destination.id(), error);
            route.error = error;
        }
    }

    synchronized boolean hasUndeliverableCritical(Instant now) {
        return routes.values().stream().anyMatch(route -> route.queue.hasUndeliverableCritical(now));
    }

    synchronized boolean hasCritical() {
        return cluster.lostAt() != null
                || monitor.conditions().stream()
                        .anyMatch(each -> each.fired() && each.alert().severity() == Severity.CRITICAL);
    }

    synchronized NotifierState state() {
        final Map<String, List<Notification>> pending = new TreeMap<>();
        routes.forEach((id, route) -> pending.put(id, route.queue.pending()));
        final Map<String, Map<Severity, Instant>> budgets = new TreeMap<>();
        routes.forEach((id, route) -> budgets.put(id, route.queue.dailyBudgets()));
        return new NotifierState(term, revision, deliveries, monitor, cluster.lostAt(), pending, budgets);
    }

    synchronized List<ChannelStatus> channels() {
        return routes.values().stream()
                .map(route -> new ChannelStatus(
                        route.destination.id(),
                        route.sent,
                        route.failures,
                        route.queue.dropped(),
                        route.queue.pending().size(),
                        route.queue.isFailing() ? route.error : ""))
                .toList();
    }

    private Route route(Destination destination) {
        return Objects.requireNonNull(routes.get(destination.id()));
    }
}
