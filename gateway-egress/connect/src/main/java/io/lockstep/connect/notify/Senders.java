package io.lockstep.connect.notify;

import io.lockstep.connect.endpoint.DeliveryException;
import io.lockstep.connect.notify.channel.Destination;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Severity;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delivers an outbox's messages and the heartbeat. Each destination has a thread, so a slow service delays no other. */
final class Senders implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Senders.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration HEARTBEAT_RETRY = Duration.ofSeconds(5);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    @FunctionalInterface
    private interface Step {
        /** Returns how long to wait before the next step. */
        Duration run(Destination destination) throws InterruptedException;
    }

    private final NotifySettings settings;
    private final Outbox outbox;
    private final StateFile file;
    private final BooleanSupplier isElected;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<Thread> threads = new ArrayList<>();
    private volatile String heartbeatError = "";

    /** @param isElected false while another instance may have taken over */
    Senders(NotifySettings settings, Outbox outbox, StateFile file, BooleanSupplier isElected) {
        this.settings = settings;
        this.outbox = outbox;
        this.file = file;
        this.isElected = isElected;
        settings.destinations().forEach(destination -> start(destination, this::deliver));
        if (settings.heartbeat() != null) {
            start(settings.heartbeat(), this::beat);
        }
    }

    private void start(Destination destination, Step step) {
        threads.add(Thread.ofPlatform()
                .name("notify-" + destination.channelName())
                .daemon()
                .start(() -> run(destination, step)));
    }

    private void run(Destination destination, Step step) {
        try {
            destination.warmUp();
        } catch (IOException e) {
            LOG.warn("{} is not ready to send: {}", destination.id(), e.getMessage());
        }
        try {
            Duration pause = Duration.ZERO;
            while (!stopped.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
                pause = isElected.getAsBoolean() ? step.run(destination) : POLL_INTERVAL;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration deliver(Destination destination) throws InterruptedException {
        final List<Notification> batch = outbox.next(destination, NotifyConnector.now());
        if (batch.isEmpty()) {
            return POLL_INTERVAL;
        }
        try {
            destination.send(settings.message(batch).in(outbox.monitor().environment()));
            outbox.onSent(destination, batch, NotifyConnector.now());
            file.update(outbox::state, NotifyConnector.now());
        } catch (DeliveryException e) {
            outbox.onFailure(destination, e, NotifyConnector.now());
        }
        return Duration.ZERO;
    }

    /** The heartbeat also stops while a critical alert cannot be delivered, so that the monitoring service raises one instead. */
    private Duration beat(Destination heartbeat) throws InterruptedException {
        if (outbox.hasUndeliverableCritical(NotifyConnector.now())
                || (settings.heartbeatStopsOnCritical() && outbox.hasCritical())) {
            return POLL_INTERVAL;
        }
        try {
            heartbeat.send(settings.message(
                    List.of(NotifySettings.ownNotification(Severity.INFO, "Heartbeat", "", NotifyConnector.now()))));
            heartbeatError = "";
            return settings.heartbeatInterval();
        } catch (DeliveryException e) {
            final String error = "cannot send the heartbeat, and will retry: " + e.getMessage();
            if (!error.equals(heartbeatError)) {
                LOG.warn("{}", error);
            }
            heartbeatError = error;
            return Collections.min(List.of(HEARTBEAT_RETRY, settings.heartbeatInterval()));
        }
    }

    /** Empty if the last heartbeat succeeded. */
    String heartbeatError() {
        return heartbeatError;
    }

    /** False after an unexpected exception in a sender. */
    boolean areAlive() {
        return threads.stream().allMatch(Thread::isAlive);
    }

    /** Waits briefly for messages in flight, so that a restart does not repeat them. */
    @Override
    public void close() {
        stopped.countDown();
        final long deadlineNs = System.nanoTime() + STOP_TIMEOUT.toNanos();
        try {
            for (final Thread thread : threads) {
                thread.join(Duration.ofNanos(deadlineNs - System.nanoTime()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        threads.forEach(Thread::interrupt);
    }
}
