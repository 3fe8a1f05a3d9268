package io.lockstep.chaostests.members;

import static io.lockstep.chaostests.members.MemberCluster.SOME_ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.cluster.RecordingLog;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.archivetools.verify.Verification;
import io.lockstep.clusternode.BackupMain;
import io.lockstep.clusternode.config.MemberAddresses;
import io.lockstep.clusternode.peers.Incarnations;
import io.lockstep.clusternode.peers.Profile;
import io.lockstep.clusternode.peers.ProfilePort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code ./lockstep replace} in clusters that take orders meanwhile: what it refuses, and what comes of what it does. */
@Tag("slow")
@Tag("long")
final class ReplacementTest {
    /** Where there is payload. */
    private static final int IN_FIRST_FRAME = 40;

    @TempDir
    private Path directory;

    @TempDir
    private Path elsewhere;

    private Path backup(Path from, String name) {
        final Path to = elsewhere.resolve(name);
        assertThat(new CommandLine(new BackupMain()).execute("--from=" + from, "--to=" + to))
                .isZero();
        return to;
    }

    private static Map<Path, Integer> files(MemberUnderTest member) throws IOException {
        final Map<Path, Integer> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(member.directory())) {
            for (Path file : all.toList()) {
                files.put(file, Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return files;
    }

    private static void refuses(MemberUnderTest member, String why, String... options) throws IOException {
        final Map<Path, Integer> before = files(member);
        final MemberUnderTest.Answer answer = member.replace(options);
        assertThat(answer.text()).contains("is not replaced", why);
        assertThat(answer.exitCode()).isOne();
        assertThat(files(member)).isEqualTo(before);
    }

    @Test
    void shouldTouchNothingUnlessOthersAndCopyAreGood() throws IOException {
        final Path otherCell = Files.createDirectory(elsewhere.resolve("other"));
        try (MemberCluster other = new MemberCluster(otherCell, 1)) {
            other.converge();
        }
        try (MemberCluster cluster = new MemberCluster(directory, 2)) {
            cluster.client().load(true);
            cluster.await(
                    "three files of log",
                    () -> cluster.awaitLeader().commitPosition() > 2L * MemberCluster.TERM_LENGTH);
            DiskScenarios.snapshot(cluster);
            final List<MemberUnderTest> followers = cluster.followersOf(cluster.awaitLeader());
            final MemberUnderTest member = followers.getFirst();
            assertThat(member.replace().text()).contains("another process uses");
            followers.forEach(MemberUnderTest::stop);
            refuses(member, "member " + followers.getLast().id() + " does not respond", "--wait=1");
            final Path ofStopped = backup(followers.getLast().directory(), "good");
            followers.getLast().start();
            cluster.awaitOrders(SOME_ORDERS);

            refuses(member, "belongs to another cell", "--from=" + otherCell.resolve("node-0"));
            refuses(member, "no member's data", "--from=" + elsewhere);
            refusesDamaged(member, ofStopped);
            try (FileChannel lock = FileChannel.open(member.directory().resolve("lock"), StandardOpenOption.WRITE);
                    FileLock _ = lock.lock()) {
                refuses(member, "a member, or lockstep replace");
            }

            Files.createFile(member.directory().resolve("replacing"));
            assertThatThrownBy(member::start).hasMessageContaining("was interrupted");
            DiskScenarios.replace(cluster, member, "--from=" + ofStopped);
            assertThat(member.directory().resolve("replaced-1/archive/archive.catalog"))
                    .exists();
            assertThat(backup(member.directory(), "later").resolve("replaced-1"))
                    .doesNotExist();
            cluster.converge();
            new FinalChecks(cluster).run();
        }
    }

    @Test
    void shouldRefuseThePreviousDataOfAReplacedMember() throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 4)) {
            cluster.client().load(true);
            final MemberUnderTest member =
                    cluster.followersOf(cluster.awaitLeader()).getFirst();
            final Path numbers = member.directory().resolve(Incarnations.FILE_NAME);
            cluster.await("its incarnation", () -> Files.exists(numbers));
            member.stop();
            final Path previous = Files.move(member.directory(), elsewhere.resolve("previous"));
            DiskScenarios.replace(cluster, member);
            final MemberUnderTest peer = cluster.members().get((member.id() + 1) % 3);
            final MemberAddresses.Address address = peer.config().members().get(peer.id());
            cluster.await("a peer to know of the replacement", () -> {
                final Profile profile =
                        ProfilePort.request(new InetSocketAddress(address.host(), address.profilePort()));
                return profile != null && profile.incarnations().get(member.id()) > 0;
            });
            member.stop();

            final Path current = Files.move(member.directory(), elsewhere.resolve("current"));
            Files.move(previous, member.directory());
            assertThatThrownBy(member::start).hasMessageContaining("was replaced on");
            Files.delete(numbers); // as release 0.6.0 leaves a directory
            assertThatThrownBy(member::start).hasMessageContaining("was replaced on");

            Files.move(member.directory(), previous);
            Files.move(current, member.directory());
            member.start();
            cluster.converge();
            new FinalChecks(cluster).run();
        }
    }

    private void refusesDamaged(MemberUnderTest member, Path good) throws IOException {
        final Path flipped = backup(good, "flipped");
        DiskScenarios.flip(
                SegmentFiles.find(flipped.resolve("archive")).getFirst().file(), IN_FIRST_FRAME);
        refuses(member, "its log is damaged or missing from position 0 on", "--from=" + flipped);

        final Path gap = backup(good, "gap");
        Files.delete(SegmentFiles.find(gap.resolve("archive")).get(1).file());
        refuses(member, "from position " + MemberCluster.TERM_LENGTH + " on", "--from=" + gap);

        final Path behind = backup(good, "behind");
        try (RecordingLog terms = new RecordingLog(behind.resolve("cluster").toFile(), false)) {
            terms.appendTerm(0, terms.findLastTerm().leadershipTermId + 1, 1L << 30, -1);
        }
        refuses(member, "has not caught up yet", "--from=" + behind);

        final Path spoiled = backup(good, "spoiled");
        DiskScenarios.flip(
                SegmentFiles.recordings(spoiled.resolve("archive"), Snapshots.STREAM)
                        .getLast()
                        .getFirst()
                        .file(),
                IN_FIRST_FRAME);
        refuses(member, "its snapshot is damaged", "--from=" + spoiled);

        Files.writeString(spoiled.resolve("archive/archive.catalog"), "nothing");
        refuses(member, "its catalog", "--from=" + spoiled);
    }

    @Test
    void shouldNeedANewCopyWhereOldLogHasGone() throws IOException {
        try (MemberCluster cluster = new MemberCluster(
                directory,
                3,
                "retain.cold-dir=" + elsewhere.resolve("cold"),
                "retain.days=0",
                "retain.snapshots=1",
                "snapshots.every=3s")) {
            final Path old = backup(cluster.awaitLeader().directory(), "old");
            final long lastOfOld =
                    SegmentFiles.find(old.resolve("archive")).getLast().position();
            cluster.client().load(true);
            for (MemberUnderTest each : cluster.members()) {
                cluster.await("a log", () -> each.commitPosition() > 0);
                cluster.await("its beginning to go", () -> each.logBegin() > lastOfOld);
            }
            final MemberUnderTest member =
                    cluster.followersOf(cluster.awaitLeader()).getFirst();
            member.stop();
            IoUtil.delete(member.directory().toFile(), false);
            assertThat(new CommandLine(new BackupMain()).execute("--from=" + old, "--to=" + member.directory()))
                    .isZero();
            member.start();
            cluster.await("the outdated member to give up", member::hasStoppedItself);
            member.stop();
            refuses(member, "is too old", "--from=" + old);

            DiskScenarios.replace(cluster, member);
            cluster.converge();
            assertThat(cluster.witness().contradictions()).isEmpty();
        }
        assertThat(Verification.of(directory).findings()).isEmpty();
    }
}
