package io.lockstep.chaostests.members;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Faults that nobody has thought of: members are killed, hear each other in one direction or not at all, and have clocks that run too
 * fast or too slow, all at once. {@code -Dstorms=N} runs N of them, {@code -Dstorm=SEED} from that one on.
 */
@Tag("slow")
@Tag("long")
final class StormsTest {
    private static final long FIRST = Long.getLong("storm", System.nanoTime() & 0xFFFFFF);
    private static final int COUNT = Integer.getInteger("storms", 2);
    private static final int FAULTS = 25;
    private static final int LONGEST_MS = 900;

    /** Of a clock, in a second. */
    private static final long[] DRIFTS_PPM = {0, 0, 1_000_000, -500_000, -900_000};

    private static final int[] STREAMS = {FaultyNetwork.ANY, FaultyNetwork.LOG, FaultyNetwork.CONSENSUS};

    @TempDir
    private Path directory;

    static LongStream seeds() {
        return LongStream.range(FIRST, FIRST + COUNT);
    }

    @ParameterizedTest(name = "-Dstorm={0}")
    @MethodSource("seeds")
    void shouldKeepWhatWasAcknowledged(long seed) throws IOException {
        try {
            ScenarioRun.run(StormsTest::storm, directory, seed);
        } catch (AssertionError e) {
            throw new AssertionError("with -Dstorm=" + seed + ": " + e.getMessage(), e);
        }
    }

    private static void storm(MemberCluster cluster, Random random) throws IOException {
        cluster.client().load(true);
        cluster.awaitOrders(MemberCluster.SOME_ORDERS);
        for (int i = 0; i < FAULTS; i++) {
            strike(cluster, random);
            cluster.pass(TimeUnit.MILLISECONDS.toNanos(random.nextInt(LONGEST_MS)));
        }
        for (MemberUnderTest member : cluster.members()) {
            member.settableClock().drift(0);
        }
        cluster.errors().excuse("rebuilds its state"); // a former leader that has applied a lost tail
        cluster.errors().excuse("clashing sessionId"); // a catch-up is retried while its first replay is closing
    }

    private static void strike(MemberCluster cluster, Random random) throws IOException {
        final FaultyNetwork network = cluster.network();
        final List<MemberUnderTest> members = cluster.members();
        final MemberUnderTest one = members.get(random.nextInt(members.size()));
        final int other = random.nextInt(Ports.PLACES);
        switch (random.nextInt(10)) {
            case 0, 1 -> network.cutStream(one.id(), other, STREAMS[random.nextInt(STREAMS.length)]);
            case 2 -> network.part(one.id(), other);
            case 3, 4 -> network.join(one.id(), other);
            case 5 -> network.heal();
            case 6 -> one.settableClock().drift(DRIFTS_PPM[random.nextInt(DRIFTS_PPM.length)]);
            case 7 -> one.kill();
            default -> cluster.startAll();
        }
    }
}
