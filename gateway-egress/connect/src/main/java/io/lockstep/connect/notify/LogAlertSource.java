package io.lockstep.connect.notify;

import io.lockstep.connect.runtime.CellLog;
import io.lockstep.events.Cursor;
import io.lockstep.events.alerts.Alert;
import io.lockstep.events.alerts.AlertMonitor;
import io.lockstep.events.alerts.MonitorState;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Severity;
import io.lockstep.events.alerts.Thresholds;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.gatewayegress.GatewayStatus;
import io.lockstep.gatewayegress.observer.LiveEventStream;
import io.lockstep.gatewayegress.observer.RedundancyWatch;
import io.lockstep.gatewayegress.observer.RestartWatch;
import io.lockstep.process.log.StatusPages;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the alert rules on the live log. A failure of the stream never interrupts the delivery of queued notifications. */
final class LogAlertSource implements AlertSource {
    private static final Logger LOG = LoggerFactory.getLogger(LogAlertSource.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final long GATEWAY_INTERVAL_MS = 2_000;

    private final CellLog log;
    private final Thresholds thresholds;
    private final Outbox outbox;
    private final GatewayAlerts accounts = new GatewayAlerts();
    private final DiskAlerts disks;
    private final StatusPoller<GatewayStatus> gateways;
    private final StatusPoller<ConnectorWatch.Peer> instances;
    private final ConnectorWatch connectors;
    private final RedundancyWatch redundancy;
    private final RestartWatch restarts;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(
            2, Thread.ofPlatform().name("notify-source").daemon().factory());
    private volatile Set<Integer> disconnectedAccounts = Set.of();
    private volatile List<ConnectorWatch.Peer> peers = List.of();
    private @Nullable AlertMonitor current;
    private @Nullable LiveEventStream stream;
    private Future<?> reading = CompletableFuture.completedFuture(null);
    private Instant retryAt = Instant.EPOCH;
    /** The highest position so far, so that a replay which fails repeatedly at one entry does not count as progress. */
    private long position;

    @SuppressWarnings("FutureReturnValueIgnored") // the task handles its failures, and ends with the executor
    LogAlertSource(
            CellLog log, NotifySettings settings, Outbox outbox, ConnectorWatch connectors, @Nullable Path deployment) {
        redundancy = new RedundancyWatch(deployment);
        restarts = new RestartWatch(log.cluster());
        disks = new DiskAlerts(log.cluster());
        this.connectors = connectors;
        this.log = log;
        this.outbox = outbox;
        thresholds = settings.thresholds();
        gateways = new StatusPoller<>(settings.gateways(), "/status", GatewayStatus.class);
        instances = new StatusPoller<>(settings.instances(), "/status", ConnectorWatch.Peer.class);
        threads.scheduleWithFixedDelay(this::pollStatus, 0, GATEWAY_INTERVAL_MS, TimeUnit.MILLISECONDS);
        threads.scheduleWithFixedDelay(
                () -> disks.update(StatusPages.ask(log.cluster()).values()), 0, 1, TimeUnit.MINUTES);
    }

    /** A gateway that does not respond is left to the rule for expired leases. */
    private void pollStatus() {
        try {
            final List<GatewayStatus> statuses = gateways.poll();
            final Set<Integer> disconnected = disconnectedAccounts(statuses);
            if (!disconnectedAccounts.containsAll(disconnected)) {
                restarts.refresh();
            }
            disconnectedAccounts = disconnected;
            accounts.update(statuses);
            peers = instances.poll();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static Set<Integer> disconnectedAccounts(List<GatewayStatus> statuses) {
        return statuses.stream()
                .filter(status -> status.accounts() != null) // another kind of process at that address
                .flatMap(status -> status.accounts().stream())
                .filter(account -> account.epoch() != 0 && !account.venue().up())
                .map(GatewayStatus.Account::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public long poll(Instant now) {
        if (reading.isDone() && !now.isBefore(retryAt)) {
            retryAt = now.plus(RETRY_INTERVAL);
            if (reading.state() == Future.State.FAILED) {
                onFailure(reading.exceptionNow(), now);
            }
            open(now);
        }
        if (current != null) {
            current.setExternal(accounts.addTo(disks.addTo(failingConnectors(now))));
        }
        if (stream != null) {
            position = Math.max(position, stream.position());
            final Cursor cursor = outbox.monitor().cursor();
            if (cursor != null) {
                stream.acknowledge(cursor);
            }
        }
        return position;
    }

    /** Unlike other connectors, the notifier must not stay stuck at a cursor: it would miss every later alert. */
    private void onFailure(Throwable failure, Instant now) {
        LOG.warn("cannot read the log, and will retry: {}", failure.getMessage());
        if (failure instanceof EventStreamException refusal) {
            position = 0;
            final Notification warning = NotifySettings.ownNotification(
                    Severity.WARNING,
                    "The notifier has restarted at the cell's current state",
                    (refusal.reason() == EventStreamException.Reason.DIFFERENT_CELL
                                    ? "The log belongs to another cell than before."
                                    : "The log has lost its end, or was restored from a backup.")
                            + " Conditions that hold now are reported; earlier events are not.",
                    now);
            outbox.add(List.of(warning), outbox.monitor().restartedAt(now));
        }
    }

    private List<Alert> failingConnectors(Instant now) {
        return connectors.check(
                now,
                peers,
                key -> outbox.monitor().conditions().stream()
                        .anyMatch(each -> each.alert().key().equals(key)));
    }

    private void open(Instant now) {
        final MonitorState start = outbox.monitor();
        final AlertMonitor monitor =
                new AlertMonitor(thresholds, start, () -> disconnectedAccounts, (notifications, state) -> {
                    outbox.add(notifications, state.get());
                    outbox.setPositions(Objects.requireNonNull(current).openPositions());
                });
        monitor.setExternal(accounts.addTo(disks.addTo(failingConnectors(now))));
        monitor.setRedundancy(redundancy::conditions);
        monitor.setPlanned(restarts);
        monitor.setMembers(log.cluster().members());
        current = monitor;
        try {
            final LiveEventStream opened = log.openLive(start.streamStart(), NotifyConnector.NAME);
            stream = opened;
            reading = threads.submit(() -> {
                opened.run(monitor);
                return null;
            });
        } catch (IOException | RuntimeException e) {
            stream = null;
            reading = CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(stream, gateways, instances, redundancy, restarts);
        threads.shutdownNow();
    }
}
