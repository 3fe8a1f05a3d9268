package io.lockstep.connect.runtime;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a connector, and restarts it with exponential backoff whenever it fails. */
public final class ConnectorThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectorThread.class);
    private static final long MIN_BACKOFF_MS = 100;
    private static final long MAX_BACKOFF_MS = 5_000;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_CAUSES = 5;

    private final Connector connector;
    private final ConnectorState state;
    private final Thread thread;

    public ConnectorThread(Connector connector) {
        this.connector = connector;
        state = new ConnectorState(connector.name());
        thread = Thread.ofPlatform().name(connector.name()).daemon().start(this::run);
    }

    private void run() {
        long backoffMs = MIN_BACKOFF_MS;
        while (state.isRunning()) {
            try {
                state.pause(Duration.ofMillis(backoffMs - MIN_BACKOFF_MS));
                connector.run(state);
                backoffMs = MIN_BACKOFF_MS;
            } catch (Exception e) {
                LOG.debug("{} failed", connector.name(), e);
                if (state.isRunning()) {
                    backoffMs =
                            Math.min(MAX_BACKOFF_MS, 2 * (state.onFailure(describe(e)) ? MIN_BACKOFF_MS : backoffMs));
                }
            }
        }
    }

    /** Client libraries often put the useful message into a cause. */
    private static String describe(Throwable error) {
        final StringBuilder text = new StringBuilder();
        @Nullable Throwable cause = error;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
            final String message = Objects.requireNonNullElse(
                    cause.getMessage(), cause.getClass().getSimpleName());
            if (text.indexOf(message) < 0) {
                text.append(text.isEmpty() ? "" : ": ").append(message);
            }
        }
        return text.toString();
    }

    public ConnectorStatus status() {
        return state.status();
    }

    /** False after an {@link Error}, which only a restart of the process cures. */
    public boolean isAlive() {
        return thread.isAlive();
    }

    /** Requests the stop without waiting for it. */
    public void stop() {
        state.stop();
    }

    /** Lets the connector finish its transaction, and interrupts it if its server does not respond. */
    @Override
    public void close() {
        stop();
        try {
            if (!thread.join(STOP_TIMEOUT)) {
                thread.interrupt();
                thread.join(STOP_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
