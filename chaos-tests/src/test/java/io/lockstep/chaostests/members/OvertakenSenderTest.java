package io.lockstep.chaostests.members;

import io.aeron.cluster.client.AeronCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The sender of the leader's log waits for a follower, which takes the log from the archive meanwhile: all that the leader may have
 * unsent. That is further than Aeron's sender thinks possible, and it would wait for ever.
 */
@Tag("slow")
final class OvertakenSenderTest {
    /** The longest message: the follower reports its position after each. */
    private static final int JUNK = MemberCluster.TERM_LENGTH / 8 - AeronCluster.SESSION_HEADER_LENGTH;

    private static final long APART_NS = TimeUnit.MILLISECONDS.toNanos(40);

    private final UnsafeBuffer junk = new UnsafeBuffer(new byte[JUNK]);

    @TempDir
    private Path directory;

    @Test
    void shouldGoOnWhenTheFollowerHasMoreThanWasSent() throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1)) {
            final MemberUnderTest leader = cluster.awaitLeader();
            final List<MemberUnderTest> followers = cluster.followersOf(leader);
            final MemberUnderTest only = followers.getFirst();
            cluster.converge();
            followers.getLast().stop();

            cluster.network().cutStream(leader.id(), only.id(), FaultyNetwork.LOG);
            offerJunkUntil(cluster, "the follower misses the log", only::isInElection);
            cluster.network().heal();
            cluster.network().cutHeartbeats(leader.id(), only.id(), FaultyNetwork.LOG);
            // The follower's window was half a term, and the other half may be unsent.
            offerJunkUntil(cluster, "a term is committed", () -> leader.commitPosition() >= MemberCluster.TERM_LENGTH);

            cluster.network().heal();
            cluster.client().load(true);
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);
        }
    }

    private void offerJunkUntil(MemberCluster cluster, String what, BooleanSupplier condition) {
        cluster.await(what, () -> {
            cluster.client().offer(junk, JUNK);
            return cluster.pass(APART_NS, condition);
        });
    }
}
