package io.lockstep.chaostests.members;

import static io.lockstep.chaostests.members.MemberCluster.SOME_ORDERS;
import static io.lockstep.chaostests.members.MemberCluster.TERM_LENGTH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.aeron.cluster.RecordingLog;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.clusternode.aeron.DamagedDataException;
import io.lockstep.clusternode.aeron.ForcedLog;
import io.lockstep.clusternode.aeron.FrameScan;
import io.lockstep.clusternode.aeron.TornTail;
import io.lockstep.clusternode.aeron.VoteFile;
import io.lockstep.clusternode.backup.MemberReplacement;
import io.lockstep.clusternode.repair.HeaderHashes;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.segment.SegmentNames;
import io.lockstep.process.log.MemberFiles;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members find their damage, and repair it from each other. */
@Tag("slow")
@Tag("long")
final class RepairTest {
    private static final int IN_FIRST_FRAME = 40;

    @TempDir
    private Path directory;

    private MemberCluster withClosedSegments(String... settings) throws IOException {
        final MemberCluster cluster = new MemberCluster(directory, 1, settings);
        cluster.client().load(true);
        cluster.await(
                "closed segments",
                () -> cluster.members().stream().allMatch(member -> member.commitPosition() > 5L * TERM_LENGTH));
        cluster.converge();
        return cluster;
    }

    private static Path segment(MemberUnderTest member, long index) {
        return member.directory().resolve("archive/0-" + index * TERM_LENGTH + ".rec");
    }

    private static boolean isIntact(Path segment) {
        try {
            FrameScan.requireFull(segment);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static String damage(MemberCluster cluster, int id) {
        final MemberStatus status = StatusPages.ask(cluster.address()).get(id);
        return status == null ? "unknown" : String.join("\n", Objects.requireNonNull(status.damage()));
    }

    private static void finish(MemberCluster cluster) throws IOException {
        cluster.client().load(true);
        cluster.awaitOrders(SOME_ORDERS);
        cluster.converge();
        new FinalChecks(cluster).run();
    }

    @Test
    void shouldHealThreeMembersWhileTrading() throws IOException {
        try (MemberCluster cluster = withClosedSegments("max-timeout-factor=4")) {
            DiskScenarios.flip(segment(cluster.member(0), 0), IN_FIRST_FRAME);
            Files.delete(segment(cluster.member(1), 1));
            Files.write(segment(cluster.member(2), 2), new byte[100]);
            cluster.client().load(true);
            cluster.await("the repairs", () -> {
                cluster.awaitOrders(SOME_ORDERS);
                return cluster.members().stream().allMatch(member -> isIntact(segment(member, member.id())));
            });
            finish(cluster);
        }
    }

    @Test
    void shouldHealThreeMembersThatAllRefuseToStart() throws Exception {
        try (MemberCluster cluster = withClosedSegments();
                ExecutorService threads = Executors.newCachedThreadPool()) {
            final List<Callable<Boolean>> starts = new ArrayList<>();
            for (final MemberUnderTest member : cluster.members()) {
                member.stop();
                DiskScenarios.flip(segment(member, member.id()), IN_FIRST_FRAME);
                starts.add(() -> {
                    member.start();
                    return true;
                });
            }
            for (final Future<Boolean> start : threads.invokeAll(starts)) {
                start.get();
            }
            finish(cluster);
        }
    }

    @Test
    void shouldRepairFromAMemberWithAShorterLog() throws IOException {
        try (MemberCluster cluster = withClosedSegments()) {
            final MemberUnderTest damaged = cluster.awaitLeader();
            final List<MemberUnderTest> followers = cluster.followersOf(damaged);
            final MemberUnderTest shorter = followers.getFirst();
            shorter.stop();
            cluster.client().load(true);
            cluster.awaitOrders(SOME_ORDERS);
            cluster.client().load(false);
            damaged.stop();
            followers.getLast().stop();
            final Path file = segment(damaged, (new ForcedLog(shorter.directory()).position(0) - 2_048) / TERM_LENGTH);
            DiskScenarios.flip(file, IN_FIRST_FRAME);

            shorter.start();
            damaged.start();

            assertThat(Path.of(file + ".damaged")).exists();
            followers.getLast().start();
            finish(cluster);
        }
    }

    @Test
    void shouldReportAndNotCompressWhatNobodyHasIntact() throws IOException {
        try (MemberCluster cluster = withClosedSegments()) {
            for (final MemberUnderTest member : cluster.members()) {
                DiskScenarios.flip(segment(member, 1), IN_FIRST_FRAME);
            }
            DiskScenarios.snapshot(cluster);
            DiskScenarios.snapshot(cluster);
            for (final MemberUnderTest member : cluster.members()) {
                cluster.await(
                        "a report", () -> damage(cluster, member.id()).contains(segment(member, 1) + " is damaged"));
                cluster.await("compression up to it", () -> member.compressedEnd() == TERM_LENGTH);
            }
            DiskScenarios.flip(segment(cluster.member(0), 1), IN_FIRST_FRAME);
            for (final MemberUnderTest member : cluster.members()) {
                cluster.await("the repair", () -> damage(cluster, member.id()).isEmpty());
            }
            finish(cluster);
        }
    }

    @Test
    void shouldRepairCompressedAndOpenSegmentsAndSnapshots() throws IOException {
        try (MemberCluster cluster = withClosedSegments()) {
            DiskScenarios.snapshot(cluster);
            DiskScenarios.snapshot(cluster);
            final MemberUnderTest member =
                    cluster.followersOf(cluster.awaitLeader()).getFirst();
            cluster.await("compression", () -> member.compressedEnd() > 2L * TERM_LENGTH);
            final Path snapshot = SegmentFiles.recordings(member.directory().resolve("archive"), Snapshots.STREAM)
                    .getLast()
                    .getFirst()
                    .file();
            final Path open = segment(member, (member.commitPosition() - 1) / TERM_LENGTH);
            for (final Path file : List.of(snapshot, open, SegmentNames.compressed(segment(member, 1)))) {
                DiskScenarios.flip(file, IN_FIRST_FRAME);
            }
            Files.delete(SegmentNames.compressed(segment(member, 0)));
            cluster.await(
                    "the repairs",
                    () -> isIntact(segment(member, 0))
                            && isIntact(segment(member, 1))
                            && Stream.of(snapshot, open).allMatch(file -> Files.exists(Path.of(file + ".damaged"))));
            member.startWith();
            finish(cluster);
            assertThat(snapshot.getParent()).isDirectoryNotContaining("glob:**" + TornTail.KEPT);
        }
    }

    @Test
    void shouldReplaceOnlyFromAHealthyMajorityAndKeepTheVote() throws IOException {
        try (MemberCluster cluster = withClosedSegments()) {
            final long vote = cluster.awaitLeader().term() + 20;
            final List<MemberUnderTest> followers = cluster.followersOf(cluster.awaitLeader());
            followers.forEach(MemberUnderTest::stop);
            final MemberUnderTest member = followers.getFirst();
            final Path last = segment(member, (new ForcedLog(member.directory()).position(0) - 1) / TERM_LENGTH);
            Files.delete(last);
            final DamagedDataException damage = catchThrowableOfType(DamagedDataException.class, member::start);
            final VoteFile votes =
                    new VoteFile(member.directory().resolve("cluster").toFile());
            votes.write(vote);

            assertThatThrownBy(() ->
                            new MemberReplacement(member.config(), Duration.ofSeconds(1), _ -> {}).afterDamage(damage))
                    .hasMessageContainingAll(last + " is missing", "not replaced automatically", "does not respond");
            assertThat(member.directory().resolve("replaced-1")).doesNotExist();

            followers.getLast().start();
            new MemberReplacement(member.config(), Duration.ofSeconds(30), _ -> {}).afterDamage(damage);
            assertThat(votes.read()).isEqualTo(vote);
            member.start();
            finish(cluster);
        }
    }

    /** Without a scrubber, only the checksums of each fsync can reveal these changes. */
    @Test
    void shouldFindAWrongTermAndFrameLengthAfterACrash() throws IOException {
        try (MemberCluster cluster = withClosedSegments("repair.scrub-rate=0")) {
            final MemberUnderTest member =
                    cluster.followersOf(cluster.awaitLeader()).getFirst();
            cluster.await(
                    "the hashes of the headers",
                    () -> member.directory()
                                    .resolve("archive/header-hashes")
                                    .toFile()
                                    .length()
                            > 4 * HeaderHashes.SLOT_LENGTH);
            member.kill();

            final Path segment = segment(member, 4);
            final byte[] intact = Files.readAllBytes(segment);
            final byte[] shortened = intact.clone();
            shortened[0]--;
            Files.write(segment, shortened);
            final Path terms = member.directory().resolve("cluster/" + RecordingLog.RECORDING_LOG_FILE_NAME);
            DiskScenarios.flip(terms, RecordingLog.TERM_BASE_LOG_POSITION_OFFSET);
            assertThatThrownBy(member::start)
                    .isInstanceOf(DamagedDataException.class)
                    .hasMessageContaining(terms + " is damaged: its terms");

            DiskScenarios.flip(terms, RecordingLog.TERM_BASE_LOG_POSITION_OFFSET);
            member.start();
            assertThat(segment).hasBinaryContent(intact);
            finish(cluster);
        }
    }

    @Test
    void shouldCopyFromAFollowerThatRepairsItselfOrElseFromTheLeader() throws IOException {
        try (MemberCluster cluster = withClosedSegments("repair.scrub-rate=0", "max-timeout-factor=4")) {
            final List<MemberUnderTest> followers = cluster.followersOf(cluster.awaitLeader());
            final MemberUnderTest source = followers.getFirst();
            followers.getLast().stop();
            DiskScenarios.flip(segment(source, 1), IN_FIRST_FRAME);
            assertThat(followers.getLast().replace("--fetch").text()).contains("is replaced");
            cluster.await("the repair of what the replay has found", () -> isIntact(segment(source, 1)));

            for (int index = 1; index <= 4; index++) { // no frame is left near enough to prove a repair
                Files.delete(segment(source, index));
            }
            assertThat(followers.getLast().replace("--fetch", "--wait=10").text())
                    .contains("copying from the leader", "is replaced");
        }
    }

    @Test
    void shouldServeSegmentsOnlyToMembers() throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1)) {
            final Principals principals = Principals.read(directory.resolve("principals"));
            Map.of("reader", "only members", "operator", "only members", "member-1", "must name a recording")
                    .forEach((name, reason) -> assertThatThrownBy(() -> MemberFiles.send(
                                    cluster.address().status(0),
                                    MemberFiles.SEGMENTS,
                                    CellIdentity.NONE,
                                    principals.require(name),
                                    new byte[1]))
                            .hasMessageContaining(reason));
        }
    }
}
