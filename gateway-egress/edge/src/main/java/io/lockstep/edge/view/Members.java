package io.lockstep.edge.view;

import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.Member;
import io.lockstep.process.log.ClusterAddress;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the cluster's members say of themselves, asked once a second while somebody wants to know. */
public final class Members implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Members.class);

    private static final Duration PATIENCE = Duration.ofMillis(800);
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long WANTED_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** More than all members need to be silent. */
    private static final long REFRESH_NS = TimeUnit.SECONDS.toNanos(8);

    /** What they said, and when they were asked. */
    private record Said(List<Member> answers, long askedNs) {}

    private final ClusterAddress cluster;
    private final LongSupplier clock;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(PATIENCE).build();
    private final Thread thread;
    private volatile Said latest;
    private volatile long wantedNs;
    private volatile boolean running = true;

    public Members(ClusterAddress cluster) {
        this(cluster, System::nanoTime);
    }

    /** @param clock in nanoseconds */
    Members(ClusterAddress cluster, LongSupplier clock) {
        this.cluster = cluster;
        this.clock = clock;
        wantedNs = clock.getAsLong();
        latest = new Said(List.of(), wantedNs - 2 * WANTED_NS);
        thread = Thread.ofVirtual().name("members").start(this::run);
    }

    private void run() {
        while (running) {
            final long nowNs = clock.getAsLong();
            if (nowNs - wantedNs < WANTED_NS) {
                latest = new Said(askAll(), nowNs);
            }
            LockSupport.parkNanos(PERIOD_NS);
        }
    }

    /** For those who ask only now and then: what the members said when somebody asked last may be hours old. Waits for new answers. */
    public void refresh() {
        wantedNs = clock.getAsLong();
        final long untilNs = System.nanoTime() + REFRESH_NS;
        while (running && wantedNs - latest.askedNs() > WANTED_NS && System.nanoTime() < untilNs) {
            LockSupport.unpark(thread);
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private List<Member> askAll() {
        final List<Member> answers = new ArrayList<>();
        for (int id = 0; id < cluster.members().size(); id++) {
            answers.add(ask(id));
        }
        return answers;
    }

    /** Empty where it does not answer. */
    private Member ask(int id) {
        try {
            final HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + cluster.status(id) + "/status"))
                    .timeout(PATIENCE)
                    .build();
            return Json.MAPPER.readValue(
                    http.send(request, HttpResponse.BodyHandlers.ofString()).body(), Member.class);
        } catch (IOException e) {
            LOG.debug("member {} does not answer: {}", id, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return new Member(id, Member.Role.SILENT, null, null, null, null, null, null, null);
    }

    /** The latest responses, by member ID. */
    public List<Member> latest() {
        wantedNs = clock.getAsLong();
        return latest.answers();
    }

    @Override
    public void close() {
        running = false;
        LockSupport.unpark(thread);
        http.shutdownNow();
    }
}
