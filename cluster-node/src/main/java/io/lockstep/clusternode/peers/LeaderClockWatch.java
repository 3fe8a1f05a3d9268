package io.lockstep.clusternode.peers;

import io.lockstep.clusternode.NodeConfig;
import io.lockstep.process.HostPort;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.status.ClockOffset;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.status.StatusClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops a leader whose clock differs from its followers', because its orders would miss their deadlines. It restarts as a follower. */
public final class LeaderClockWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderClockWatch.class);
    private static final long INTERVAL_SECONDS = 2;

    private final int self;
    private final ClusterAddress cluster;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("leader-clock").factory());

    /** @param stop called after the reason was logged */
    public LeaderClockWatch(NodeConfig config, BooleanSupplier isLeader, Runnable stop) {
        self = config.id();
        cluster = config.members().seenFrom(self);
        final Runnable check = () -> {
            if (isLeader.getAsBoolean()) {
                agreedClock(followerClocks(), cluster.members().size()).ifPresent(clock -> {
                    LOG.error(
                            "this leader is stopping, so that another member leads: its clock is {} the followers' clocks. Synchronise this machine's clock, for example with timedatectl set-ntp true, and restart the member",
                            ClockOffset.OWN.describe(clock));
                    stop.run();
                    thread.shutdown();
                });
            }
        };
        if (cluster.members().size() > 2) {
            final var _ = thread.scheduleWithFixedDelay(check, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** The clocks of the followers that differ from this member's clock. */
    private List<ClockOffset> followerClocks() {
        try (StatusClient http = new StatusClient(Duration.ofSeconds(1))) {
            return IntStream.range(0, cluster.members().size())
                    .filter(id -> id != self)
                    .mapToObj(id -> HostPort.parse("members", cluster.status(id)))
                    .flatMap(peer -> ClockOffset.measure(http, peer)
                            .filter(ClockOffset.OWN::differsFrom)
                            .filter(_ -> http.status(peer, MemberStatus.class)
                                    .filter(status -> status.role() == MemberStatus.Role.FOLLOWER)
                                    .isPresent())
                            .stream())
                    .toList();
        }
    }

    /** The clock on which a majority of the members agree. Without one, a stop would end the majority, or every leader would stop in turn. */
    static Optional<ClockOffset> agreedClock(List<ClockOffset> clocks, int members) {
        return clocks.stream()
                .filter(one ->
                        clocks.stream().filter(other -> !one.differsFrom(other)).count() > members / 2)
                .findFirst();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
