package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.workload.AcceptingVenue;
import io.lockstep.benchmarks.workload.EngineSetup;
import io.lockstep.benchmarks.workload.RandomWalkMarket;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.statemachine.engine.session.Role;
import java.io.IOException;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** How long a feed waits for real members that write a snapshot of many open orders through their archives. */
final class SnapshotPause {
    static final int INSTRUMENTS = 1_000;

    /** So many orders are submitted at once: what the engine says of them fits into the sessions' buffers. */
    private static final int BATCH = 100;

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long REJOIN_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int MOST_SECONDS = 60;
    private static final double NS_PER_MILLI = 1e6;

    private final BenchCluster cluster;
    private final ClusterLog log;
    private final AcceptingVenue venue;
    private final EngineSetup desk;
    private final RandomWalkMarket market = new RandomWalkMarket(INSTRUMENTS);
    private final BestQuoteEncoder quote = new BestQuoteEncoder();
    private long freshNs = System.nanoTime() - SECOND_NS;
    private int snapshots;

    /** @param venue which the log tells what the engine says to the gateway */
    SnapshotPause(BenchCluster cluster, ClusterLog log, AcceptingVenue venue) {
        this.cluster = cluster;
        this.log = log;
        this.venue = venue;
        desk = new EngineSetup(log);
    }

    /** Brings so many orders to the book. */
    void fill(int orders) throws IOException {
        desk.open(INSTRUMENTS);
        desk.allowOpenOrders(orders);
        for (int i = 0; i < orders; i++) {
            if (i % BATCH == 0) {
                venue.answerAll(log);
                keepFresh();
            }
            desk.restingOrder(i % INSTRUMENTS, i);
        }
        log.settle();
        venue.answerAll(log);
        log.settle();
        log.requireNothingRejected();
        if (!awaitAll(MemberStatus::openOrders, orders)) {
            throw new IOException("the engine has fewer open orders than the benchmark submitted");
        }
    }

    /** Prices do not grow stale, and leases do not end. */
    private void keepFresh() throws IOException {
        if (System.nanoTime() - freshNs >= SECOND_NS) {
            freshNs = System.nanoTime();
            desk.renew();
            for (int i = 0; i < INSTRUMENTS; i++) {
                sendQuote();
            }
        }
        log.settle();
    }

    private void sendQuote() {
        log.send(Role.FEED, market.quote(log.begin(Role.FEED, quote), log.timeNs()));
    }

    /** Of quotes that are sent for a second, each when the last one is acknowledged. */
    double longestWaitMillis() throws IOException {
        long longestNs = 0;
        final long beganNs = System.nanoTime();
        for (long sentNs = beganNs; sentNs - beganNs < SECOND_NS; sentNs = System.nanoTime()) {
            sendQuote();
            log.settle();
            longestNs = Math.max(longestNs, System.nanoTime() - sentNs);
        }
        desk.renew();
        return longestNs / NS_PER_MILLI;
    }

    /** The same while a snapshot is taken. */
    double pauseMillis() throws IOException {
        snapshots++;
        log.requestSnapshot(snapshots);
        final double millis = longestWaitMillis();
        if (!awaitAll(MemberStatus::snapshots, snapshots)) {
            throw new IOException("snapshot " + snapshots + " was not taken by all members");
        }
        return millis;
    }

    /**
     * Stops a follower, takes snapshots without it, and restarts it.
     *
     * @return seconds from its restart until it has joined and applied the log that it missed
     */
    double rejoinSeconds(int missedSnapshots) throws IOException {
        final int away = statuses().stream()
                .filter(status -> status.role() == MemberStatus.Role.FOLLOWER)
                .findFirst()
                .orElseThrow(() -> new IOException("the cluster has no follower to stop"))
                .id();
        cluster.stopMember(away);
        for (int i = 0; i < missedSnapshots; i++) {
            snapshots++;
            log.requestSnapshot(snapshots);
            await("snapshot " + snapshots, all -> all.stream().allMatch(status -> status.snapshots() == snapshots));
        }
        final long missedPosition =
                statuses().stream().mapToLong(MemberStatus::position).max().orElseThrow();
        final long startedNs = System.nanoTime();
        cluster.restartMember(away);
        await(
                "member " + away + " to rejoin",
                all -> all.stream()
                        .anyMatch(status -> status.id() == away
                                && (status.role() == MemberStatus.Role.FOLLOWER
                                        || status.role() == MemberStatus.Role.LEADER)
                                && status.position() >= missedPosition));
        return (double) (System.nanoTime() - startedNs) / SECOND_NS;
    }

    /** Keeps the sessions alive meanwhile. The leader acknowledges the last quote only once its snapshot is complete. */
    private void await(String what, Predicate<Collection<MemberStatus>> condition) throws IOException {
        final long deadlineNs = System.nanoTime() + REJOIN_TIMEOUT_NS;
        boolean holds = false;
        while (!holds) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IOException("timed out after five minutes waiting for " + what);
            }
            LockSupport.parkNanos(POLL_NS);
            holds = condition.test(statuses());
            sendQuote();
            keepFresh();
        }
    }

    private Collection<MemberStatus> statuses() {
        return StatusPages.ask(cluster.address()).values();
    }

    /** @return whether a field of every member's status comes to that */
    private boolean awaitAll(ToLongFunction<MemberStatus> field, long value) throws IOException {
        for (int second = 0; second < MOST_SECONDS; second++) {
            final Collection<MemberStatus> pages = statuses();
            if (pages.size() == cluster.address().members().size()
                    && pages.stream().allMatch(page -> field.applyAsLong(page) == value)) {
                return true;
            }
            longestWaitMillis();
        }
        return false;
    }
}
