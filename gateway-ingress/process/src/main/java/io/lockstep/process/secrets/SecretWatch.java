package io.lockstep.process.secrets;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A value that is made from secrets, and made again on a background thread when they change. While they are unreadable or invalid,
 * the last good value stays in use.
 */
public final class SecretWatch<T> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SecretWatch.class);

    /** Makes the value. Its errors must not contain a secret. */
    @FunctionalInterface
    public interface Parser<T> {
        /** @param texts the values of the secrets, in their order */
        T parse(List<String> texts) throws IOException;
    }

    private final String name;
    private final List<Secret> secrets;
    private final Parser<T> parser;
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("secret-watch").factory());
    private List<String> texts;
    private volatile T current;
    private volatile String failure = "";

    /**
     * @param name what the value is, for log lines
     * @param interval between two reads; zero reads only once
     * @throws IOException if the first read fails
     */
    public SecretWatch(String name, List<Secret> secrets, Parser<T> parser, Duration interval) throws IOException {
        this.name = name;
        this.secrets = List.copyOf(secrets);
        this.parser = parser;
        texts = read(this.secrets);
        current = parser.parse(texts);
        if (interval.isPositive() && secrets.stream().anyMatch(SecretWatch::canChange)) {
            poller.scheduleWithFixedDelay(this::poll, interval.toNanos(), interval.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private static boolean canChange(Secret secret) {
        return secret instanceof Secret.InFile || secret instanceof Secret.InVault;
    }

    /** Never blocks. Returns the same object until a secret changes. */
    public T current() {
        return current;
    }

    /** Whether the latest read failed, so that the value may be outdated. */
    public boolean isStale() {
        return !failure.isEmpty();
    }

    synchronized void poll() {
        try {
            final List<String> latest = read(secrets);
            // The secrets are read one by one. A second read detects a mix of old and new ones.
            if (!latest.equals(texts) && latest.equals(read(secrets))) {
                current = parser.parse(latest);
                texts = latest;
                LOG.info("reloaded {}", name);
            } else if (isStale()) {
                LOG.info("{} can be read again", name);
            }
            failure = "";
        } catch (IOException | RuntimeException e) {
            final String message = String.valueOf(e.getMessage());
            if (!message.equals(failure)) {
                LOG.warn("cannot reload {}, the previous value stays in use: {}", name, message);
            }
            failure = message;
        }
    }

    private static List<String> read(List<Secret> secrets) throws IOException {
        final List<String> texts = new ArrayList<>();
        for (final Secret secret : secrets) {
            texts.add(secret.read());
        }
        return texts;
    }

    @Override
    public void close() {
        poller.shutdownNow();
    }
}
