package io.lockstep.chaostests.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.clusternode.aeron.ForcedLog;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.aeron.TornTail;
import io.lockstep.clusternode.repair.StartCheck;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.Principals;
import io.lockstep.services.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single member, which no peer can correct, starts from corrupted files: it reaches its former state, or names the file. */
@Tag("slow")
@Tag("long")
final class CorruptionsTest {
    private static final int SEEDS = Integer.getInteger("corruptions", 200);

    @TempDir
    private Path directory;

    private final Ports ports = Ports.find();
    private final FaultyNetwork network = new FaultyNetwork(ports, 1);
    private long position;
    private long hash;

    CorruptionsTest() throws IOException {}

    private MemberUnderTest member(Witness witness) {
        return new MemberUnderTest(
                List.of(
                        "members=[\"127.0.0.1:" + ports.base(0) + "\"]",
                        "data-dir=" + directory.resolve("node-0"),
                        "principals=" + directory.resolve("principals"),
                        "durability=forced",
                        "log-term-length=64k",
                        "segment-length=64k"),
                network,
                witness,
                new Errors());
    }

    /** Two terms, two snapshots, and compressed, closed and open segments; as a crash and as a clean stop leave them. */
    @BeforeEach
    void record() throws Exception {
        final Path secrets = directory.resolve("principals");
        Principals.create(secrets, List.of("member-0", "feed", "operator"));
        try (MemberUnderTest member = member(new Witness())) {
            member.start();
            Await.until("a leader", member::leads);
            member.startWith();
            try (CommandClient client =
                    new CommandClient(member.config().members().seenFrom(0), Principals.read(secrets), network)) {
                client.load(true);
                for (int round = 0; round < 3; round++) {
                    final long end = member.commitPosition() + MemberCluster.TERM_LENGTH * (round == 2 ? 2L : 1L);
                    Await.until("orders", () -> member.commitPosition() > end);
                    if (round < 2) {
                        client.requestSnapshot();
                        Await.until("a snapshot", () -> member.snapshotPosition() > end);
                    }
                }
            }
            member.settableClock().stop();
            Await.until("a log at rest", () -> {
                position = member.state().position();
                hash = member.state().hash();
                return new ForcedLog(member.directory()).position(0) >= member.recordedPosition()
                        && position == member.state().position();
            });
            FrozenCopy.of(member.directory(), directory.resolve("crashed"));
            member.stop();
            FrozenCopy.of(member.directory(), directory.resolve("stopped"));
        }
    }

    @Test
    void shouldNeverChangeTheStateSilently() throws Exception {
        final List<String> failures = new ArrayList<>();
        int refused = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            final String origin = seed % 2 == 0 ? "stopped" : "crashed";
            FrozenCopy.of(directory.resolve(origin), directory.resolve("node-0"));
            final Corruption corruption = Corruption.apply(directory.resolve("node-0"), seed);
            try {
                refused += isRefused(corruption) ? 1 : 0;
            } catch (AssertionError | Exception e) {
                failures.add("seed " + seed + ", " + origin + ", " + corruption + ": " + e);
            }
        }
        System.out.println(refused + " of " + SEEDS + " corruptions were refused");
        assertThat(failures).isEmpty();
        assertThat(refused).isBetween(1, SEEDS - 1);
    }

    @Test
    void shouldStartHaltedWhenTheOperatorAcceptsTheLoss() throws Exception {
        try (MemberUnderTest member = member(new Witness())) {
            final Path segment = Recording.segment(
                    member.directory().resolve("archive").toFile(), 0, (position - 1) & -MemberCluster.TERM_LENGTH);
            DiskScenarios.flip(segment, 40);
            assertThatThrownBy(member::start).hasMessageContaining(segment + " is damaged");
            try (DataDirectory data = new DataDirectory(member.directory())) {
                new StartCheck(member.config(), data).acceptLoss();
            }
            assertThat(member.directory().resolve("log-may-be-incomplete")).exists();
            assertThat(Path.of(segment + ".0" + TornTail.KEPT)).isNotEmptyFile();
            member.start();
            Await.until("the report of the loss", member.state().logLoss()::admitsGateways);
        }
    }

    private boolean isRefused(Corruption corruption) throws Exception {
        final Witness witness = new Witness();
        try (MemberUnderTest member = member(witness)) {
            try {
                member.start();
            } catch (IOException e) {
                assertThat(e).hasMessageContaining(corruption.file().toString());
                return true;
            }
            Await.until(
                    "the replay",
                    () -> member.hasStoppedItself()
                            || (member.leads() && member.state().position() >= position));
            assertThat(member.hasStoppedItself())
                    .as("stopped: %s", member.state().failure())
                    .isFalse();
        }
        final int seen = witness.count();
        witness.see(1, position, hash);
        assertThat(witness.count()).as("the last input was replayed").isEqualTo(seen);
        assertThat(witness.contradictions()).isEmpty();
        return false;
    }
}
