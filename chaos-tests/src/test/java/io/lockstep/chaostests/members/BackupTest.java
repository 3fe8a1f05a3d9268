package io.lockstep.chaostests.members;

import static io.lockstep.chaostests.members.MemberCluster.SOME_ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.cluster.RecordingLog;
import io.lockstep.archivetools.verify.Verification;
import io.lockstep.clusternode.BackupMain;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.backup.Backup;
import io.lockstep.codecs.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Copies over the network, of clusters that take orders meanwhile: {@code backup --follow} and {@code replace --fetch}. */
@Tag("long")
final class BackupTest {
    @TempDir
    private Path directory;

    @TempDir
    private Path elsewhere;

    private String address = "";

    /** Not among the {@link Ports} of clusters: one that begins later could choose the same. */
    @BeforeEach
    void findPorts() throws IOException {
        address = "backup=127.0.0.1:" + FreePorts.reserve(10);
    }

    private Backup follow(MemberCluster cluster, String name) throws IOException {
        final List<String> settings = new ArrayList<>(cluster.member(0).settings());
        settings.addAll(List.of(address, "data-dir=" + elsewhere.resolve(name)));
        return new Backup(NodeConfig.load(null, settings));
    }

    static void await(MemberCluster cluster, Backup backup, String what, BooleanSupplier condition) {
        cluster.await(what, () -> {
            try {
                backup.attend();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return condition.getAsBoolean();
        });
    }

    /** Until it has all that is committed now. */
    private static void catchUp(MemberCluster cluster, Backup backup) {
        final long position = cluster.awaitLeader().commitPosition();
        await(cluster, backup, "the backup at " + position, () -> backup.isWell() && backup.position() >= position);
    }

    /** Where each began. */
    private static List<Long> terms(Path data) {
        try (RecordingLog log = new RecordingLog(data.resolve("cluster").toFile(), false)) {
            return log.entries().stream()
                    .filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_TERM)
                    .map(term -> term.termBaseLogPosition)
                    .toList();
        }
    }

    private void refuses(MemberCluster cluster, String name, String why) {
        assertThatThrownBy(() -> {
                    try (Backup backup = follow(cluster, name)) {
                        await(cluster, backup, "its end", () -> false);
                    }
                })
                .hasMessageContaining(why);
    }

    @Test
    void shouldFollowThroughElectionsAndBringBackAllMembers() throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1)) {
            cluster.client().load(true);
            try (Backup backup = follow(cluster, "backup")) {
                catchUp(cluster, backup);
                DiskScenarios.snapshot(cluster);
                await(cluster, backup, "its snapshot", () -> backup.snapshotPosition() > 0);
                for (MemberUnderTest member : cluster.members()) { // so its source, and a leader
                    member.kill();
                    cluster.awaitOrders(SOME_ORDERS);
                    catchUp(cluster, backup);
                    member.start();
                    cluster.await("it to take part", () -> !member.isInElection());
                }
            }
            try (Backup late = follow(cluster, "late")) {
                catchUp(cluster, late);
            }
            assertThat(terms(elsewhere.resolve("late")))
                    .hasSizeGreaterThan(1)
                    .isEqualTo(terms(cluster.awaitLeader().directory()));
            final long end;
            try (Backup backup = follow(cluster, "backup")) {
                cluster.converge();
                end = cluster.awaitLeader().state().position();
                cluster.client().close();
                catchUp(cluster, backup);
            }
            assertThat(cluster.awaitLeader().state().openOrders())
                    .isEqualTo(cluster.client().acknowledged());
            cluster.members().forEach(MemberUnderTest::stop);
            for (MemberUnderTest member : cluster.members()) {
                IoUtil.delete(member.directory().toFile(), false);
                assertThat(new CommandLine(new BackupMain())
                                .execute("--from=" + elsewhere.resolve("backup"), "--to=" + member.directory()))
                        .isZero();
            }
            cluster.startAll();
            cluster.awaitLeader();
            cluster.await(
                    "the halt after the restore, which cancels all orders",
                    () -> cluster.members().stream()
                            .allMatch(member -> !member.isInElection()
                                    && member.state().position() > end
                                    && member.state().openOrders() == 0));
            cluster.members().forEach(MemberUnderTest::stop);
            new FinalChecks(cluster).eachOrderIsThereOnce(end, cluster.client().acknowledged());
        }
        assertThat(Verification.of(directory).findings()).isEmpty();
    }

    @Test
    void shouldAddNothingOfAnotherCell() throws IOException {
        try (MemberCluster other = new MemberCluster(Files.createDirectory(elsewhere.resolve("other")), 2);
                Backup backup = follow(other, "backup")) {
            catchUp(other, backup);
        }
        final Path log = elsewhere.resolve("backup/archive/0-0.rec");
        final byte[] before = Files.readAllBytes(log);
        try (MemberCluster cluster = new MemberCluster(directory, 3)) {
            cluster.client().load(true);
            refuses(cluster, "backup", "belongs to another cell");
            assertThat(log).hasBinaryContent(before);

            refuses(cluster, "other", "is neither empty nor a backup");
            assertThat(elsewhere.resolve("other/principals")).exists();

            Files.createFile(elsewhere.resolve("backup/backup-unfinished")); // such a one begins anew
            try (Backup backup = follow(cluster, "backup")) {
                catchUp(cluster, backup);
            }
            assertThat(log).hasSize(MemberCluster.TERM_LENGTH); // as the cell's, not as the settings say
            cluster.client().close();
            cluster.members().forEach(MemberUnderTest::stop);
            refuses(cluster, "new", "requires a running cell");
        }
    }

    @Test
    void shouldReplaceMembersWhereOldLogHasGone() throws IOException {
        final String[] retain = {
            "retain.cold-dir=" + elsewhere.resolve("cold"), "retain.days=0", "retain.snapshots=1", "snapshots.every=3s"
        };
        try (MemberCluster cluster = new MemberCluster(directory, 4, retain)) {
            final long end;
            try (Backup old = follow(cluster, "old")) {
                catchUp(cluster, old);
                end = old.position();
            }
            cluster.client().load(true);
            for (MemberUnderTest member : cluster.members()) {
                cluster.await("old log to go", () -> member.logBegin() > end + MemberCluster.TERM_LENGTH);
            }
            refuses(cluster, "old", "is too old");

            final List<MemberUnderTest> followers = cluster.followersOf(cluster.awaitLeader());
            try (Backup backup = follow(cluster, "new")) {
                catchUp(cluster, backup);
                DiskScenarios.replace(cluster, followers.getFirst(), "--from=" + elsewhere.resolve("new"));
                cluster.await("it to take part", () -> !followers.getFirst().isInElection());
                DiskScenarios.replace(cluster, followers.getLast(), "--fetch"); // both copies ask the one follower
            }
            final MemberUnderTest last = cluster.awaitLeader();
            cluster.await("both to take part", () -> followers.stream().noneMatch(MemberUnderTest::isInElection));
            DiskScenarios.replace(cluster, last, "--fetch"); // now copies lead, and are copied
            cluster.converge();
            assertThat(cluster.witness().contradictions()).isEmpty();
        }
        final Verification verification = Verification.of(directory); // from the beginning, through the cold copies
        assertThat(verification.findings()).isEmpty();
        assertThat(verification.members()).hasSize(MemberCluster.MEMBERS);
    }
}
