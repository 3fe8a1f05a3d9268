package io.lockstep.gatewayegress.observer;

import io.lockstep.events.Cursor;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventListener;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.status.StatusClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports a named reader's position to every member, repeatedly, because a restarted member does not remember it. */
final class RetentionHold implements EventListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RetentionHold.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int NOT_FOUND = 404;

    private final ClusterAddress cluster;
    private final String name;
    private final boolean holdsOpenBars;
    private final StatusClient http = new StatusClient(TIMEOUT);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("retention-hold").factory());
    private final Set<Integer> warnedMembers = new HashSet<>();

    /** The end of the last entry of each minute that is not acknowledged yet. */
    private final NavigableSet<Long> minuteEnds = new ConcurrentSkipListSet<>();

    private long minute;
    private long previousPosition;
    private volatile long acknowledged = -1;
    private volatile long reported = -1;

    /** @param holdsOpenBars also keeps the log from the beginning of the acknowledged minute, from which its bars are rebuilt */
    RetentionHold(ClusterAddress cluster, String name, boolean holdsOpenBars) {
        this.cluster = cluster;
        this.name = name;
        this.holdsOpenBars = holdsOpenBars;
        final var _ = timer.scheduleWithFixedDelay(this::report, 1, PERIOD.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public Set<EventKind> kinds() {
        return Set.of();
    }

    @Override
    public void onEvent(Event event) {}

    @Override
    public void onGap(long from, long to) {}

    @Override
    public void onEntryStart(long position, long timeNs) {
        if (holdsOpenBars && timeNs / MINUTE_NS > minute) {
            if (minute > 0) {
                minuteEnds.add(previousPosition);
            }
            minute = timeNs / MINUTE_NS;
        }
        previousPosition = position;
    }

    void acknowledge(Cursor cursor) {
        final Long position = holdsOpenBars ? minuteEnds.lower(cursor.replayFrom()) : Long.valueOf(cursor.replayFrom());
        if (position != null) {
            acknowledged = position;
            minuteEnds.headSet(position).clear();
        }
    }

    long reported() {
        return reported;
    }

    private void report() {
        final long position = acknowledged;
        boolean hasReachedAll = true;
        for (int id = 0; position >= 0 && id < cluster.members().size(); id++) {
            final URI route = URI.create("http://" + cluster.status(id) + "/readers/"
                    + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20") + "/" + position);

            try {
                if (http.send("PUT", route).statusCode() == NOT_FOUND && warnedMembers.add(id)) {
                    LOG.warn(
                            "member {} does not retain its log for the reader {}: if retention is enabled, add the name to retain.readers",
                            id,
                            name);
                }
            } catch (IOException e) {
                hasReachedAll = false;
                LOG.debug("cannot report the reader position to member {}: {}", id, e.toString());
            }
        }
        if (hasReachedAll) {
            reported = position;
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        http.close();
    }
}
