package io.lockstep.gatewayegress.observer;

import io.lockstep.events.alerts.PlannedOutages;
import io.lockstep.events.alerts.Topic;
import io.lockstep.process.HostPort;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusJson;
import io.lockstep.process.supervision.AnnouncedRestarts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Reads the members' {@link AnnouncedRestarts} at the start, and then only during an outage. The alert's delay leaves time for the
 * response; without one, the alert is critical. Thread-safe.
 */
public final class RestartWatch implements PlannedOutages, AutoCloseable {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Map<Topic, List<ProcessKind>> CAUSES = Map.of(
            Topic.VENUE_DOWN, List.of(ProcessKind.VENUE, ProcessKind.GATEWAY),
            Topic.ORDER_IN_DOUBT, List.of(ProcessKind.VENUE, ProcessKind.GATEWAY),
            Topic.UNPROTECTED_POSITION, List.of(ProcessKind.VENUE, ProcessKind.GATEWAY, ProcessKind.FEED),
            Topic.BOT_DOWN, List.of(ProcessKind.RUNNER));

    private final List<HostPort> members;
    private final StatusClient http = new StatusClient(Duration.ofSeconds(2));
    private final Map<HostPort, AnnouncedRestarts> byMember = new ConcurrentHashMap<>();
    private volatile long requestedNs;

    public RestartWatch(ClusterAddress cluster) {
        members = IntStream.range(0, cluster.members().size())
                .mapToObj(id -> HostPort.parse("members", cluster.status(id)))
                .toList();
        request();
    }

    private void request() {
        requestedNs = System.nanoTime();
        Thread.startVirtualThread(this::refresh);
    }

    /** Waits for the responses. A reader that is behind the log needs this, because it passes an alert's delay in an instant. */
    public void refresh() {
        StatusClient.concurrently(
                members,
                member -> http.page(member, AnnouncedRestarts.ROUTE)
                        .flatMap(json -> StatusJson.read(json, AnnouncedRestarts.class))
                        .map(restarts -> byMember.put(member, restarts)));
    }

    @Override
    public List<Instant> startsOf(Topic topic) {
        final List<ProcessKind> kinds = CAUSES.getOrDefault(topic, List.of());
        if (!kinds.isEmpty() && System.nanoTime() - requestedNs > INTERVAL_NS) {
            request();
        }
        return byMember.values().stream()
                .flatMap(restarts ->
                        kinds.stream().map(kind -> restarts.epochMs().get(kind.label())))
                .filter(Objects::nonNull)
                .map(Instant::ofEpochMilli)
                .toList();
    }

    @Override
    public void close() {
        http.close();
    }
}
