package io.lockstep.gatewayegress.observer;

import io.lockstep.events.alerts.Alert;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.redundancy.Redundancy;
import io.lockstep.process.status.StatusClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls the processes of a deployment, because the log does not record the failure of a follower or a standby. Thread-safe. */
public final class RedundancyWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RedundancyWatch.class);
    private static final long INTERVAL_SECONDS = 5;

    private final RedundancyAlerts alerts = new RedundancyAlerts();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("redundancy").factory());
    private final long startNs = System.nanoTime();
    private final @Nullable StatusClient http;
    private @Nullable Deployment deployment;
    private long modifiedMs;
    private volatile @Nullable Redundancy latest;

    /** @param file the deployment file. Without one, the processes are unknown, and nothing is reported */
    public RedundancyWatch(@Nullable Path file) {
        if (file == null) {
            http = null;
        } else {
            final StatusClient client = new StatusClient(Duration.ofSeconds(3));
            http = client;
            final var _ =
                    thread.scheduleWithFixedDelay(() -> poll(file, client), 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
        }
    }

    private void poll(Path file, StatusClient client) {
        try {
            final Redundancy found = Redundancy.query(current(file), client);
            alerts.update(Duration.ofNanos(System.nanoTime() - startNs), found.problems());
            latest = found;
        } catch (RuntimeException e) {
            latest = null;
            LOG.warn("cannot check the cell's redundancy: {}", e.toString());
        }
    }

    /** A rebuilt machine can return with another address or gateway. An invalid edit must not end the watch. */
    private Deployment current(Path file) {
        final long modified = FirmFile.withoutCell(file).toFile().lastModified();
        if (deployment == null) {
            deployment = Deployment.load(file);
        } else if (modified != modifiedMs) {
            try {
                deployment = Deployment.load(file);
            } catch (RuntimeException e) {
                LOG.warn("{} is invalid, so the previous processes are watched: {}", file, e.getMessage());
            }
        }
        modifiedMs = modified;
        return deployment;
    }

    /** Null while it is unknown. */
    public @Nullable Redundancy latest() {
        return latest;
    }

    /** The conditions of the topic {@code redundancy} that hold now, given those that held before. */
    public List<Alert> conditions(List<Alert> firing) {
        return http == null ? List.of() : alerts.conditions(firing);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        if (http != null) {
            http.close();
        }
    }
}
