package io.lockstep.edge.view;

import io.lockstep.edge.model.Member;
import io.lockstep.process.HostPort;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.status.StatusClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls the status of members and gateways once a second, while a client has requested it within the last five seconds. */
public final class Members implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Members.class);
    private static final Duration TIMEOUT = Duration.ofMillis(800);
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    /** Longer than a poll in which every member times out. */
    private static final long REFRESH_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(8);

    private record Poll(List<Member> members, Set<Integer> blockedAccounts, long startNs) {}

    private final ClusterAddress cluster;
    private final List<HostPort> gateways;
    private final LongSupplier clock;
    private final StatusClient http = new StatusClient(TIMEOUT);
    private final Thread thread;
    private volatile Poll latest;
    private volatile long requestedNs;
    private volatile boolean running = true;

    public Members(ClusterAddress cluster) {
        this(cluster, List.of());
    }

    public Members(ClusterAddress cluster, List<HostPort> gateways) {
        this(cluster, gateways, System::nanoTime);
    }

    /** @param clock in nanoseconds */
    Members(ClusterAddress cluster, List<HostPort> gateways, LongSupplier clock) {
        this.gateways = gateways;
        this.cluster = cluster;
        this.clock = clock;
        requestedNs = clock.getAsLong();
        latest = new Poll(List.of(), Set.of(), requestedNs - 2 * MAX_AGE_NS);
        thread = Thread.ofVirtual().name("members").start(this::run);
    }

    private void run() {
        while (running) {
            final long nowNs = clock.getAsLong();
            if (nowNs - requestedNs < MAX_AGE_NS) {
                latest = new Poll(
                        IntStream.range(0, cluster.members().size())
                                .mapToObj(this::poll)
                                .toList(),
                        GatewayReport.blockedAccounts(http, gateways),
                        nowNs);
            }
            LockSupport.parkNanos(PERIOD_NS);
        }
    }

    /** Waits for a new poll if the latest one is old, as it is for a script that requests the status once an hour. */
    public void refresh() {
        requestedNs = clock.getAsLong();
        final long untilNs = System.nanoTime() + REFRESH_TIMEOUT_NS;
        while (running && requestedNs - latest.startNs() > MAX_AGE_NS && System.nanoTime() < untilNs) {
            LockSupport.unpark(thread);
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private Member poll(int id) {
        try {
            final MemberStatus status = StatusPages.status(http, cluster, id);
            final boolean isMember = status.role() != MemberStatus.Role.BACKUP;
            return new Member(
                    id,
                    isMember ? Member.Role.valueOf(status.role().name()) : Member.Role.SILENT,
                    status.position(),
                    status.commitPosition(),
                    status.leadershipTerm(),
                    status.electionState(),
                    status.hashReportsAgreed(),
                    status.hashReportsContradicted(),
                    status.snapshots());
        } catch (IOException e) {
            LOG.debug("cannot read the status of member {}: {}", id, e.toString());
            return new Member(id, Member.Role.SILENT, null, null, null, null, null, null, null);
        }
    }

    /** The result of the latest poll, by member ID. */
    public List<Member> latest() {
        requestedNs = clock.getAsLong();
        return latest.members();
    }

    Set<Integer> blockedAccounts() {
        return latest.blockedAccounts();
    }

    @Override
    public void close() {
        running = false;
        LockSupport.unpark(thread);
        http.close();
    }
}
