package io.lockstep.chaostests.members;

import static io.lockstep.chaostests.members.MemberCluster.SOME_ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.archivetools.log.LogReader;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.clusternode.aeron.ForcedLog;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.IoUtil;

/** Snapshots, and starts from them; disks that are lost or spoiled. */
final class DiskScenarios {
    /** Where there is payload. */
    private static final int SNAPSHOT_SPOILED = 400;

    /** Its frame's header and the first of what it says: none is shorter. */
    private static final int HEAD_OF_AN_ENTRY = 40;

    private DiskScenarios() {}

    static List<Scenario> all() {
        return List.of(
                NamedScenario.of("all start from a snapshot", DiskScenarios::startFromSnapshot),
                NamedScenario.of("all start from a snapshot that is terms old", DiskScenarios::startFromOldSnapshot),
                NamedScenario.of("the timer goes on behind a snapshot", DiskScenarios::timerGoesOn),
                NamedScenario.of("a follower is down while a snapshot is taken", DiskScenarios::missedSnapshot),
                NamedScenario.of("a follower skips superseded snapshots", DiskScenarios::skippedSnapshots),
                NamedScenario.of("snapshot upon snapshot", DiskScenarios::manySnapshots),
                NamedScenario.of("a follower loses its disk", DiskScenarios::lostDisk),
                NamedScenario.of("a follower's lost disk is replaced by a copy", DiskScenarios::replacedByCopy),
                NamedScenario.of("a follower's log is cut off", DiskScenarios::cutOff),
                NamedScenario.of("a follower's log ends before its last term", DiskScenarios::cutBeforeTerm),
                NamedScenario.of("a follower's log is torn within an entry", DiskScenarios::torn),
                NamedScenario.of("a follower's log is spoiled", DiskScenarios::spoiledLog),
                NamedScenario.of("a follower's snapshot is spoiled", DiskScenarios::spoiledSnapshot));
    }

    static void snapshot(MemberCluster cluster) {
        final long before = cluster.client().snapshots();
        final long recorded = latestRecorded(cluster);
        cluster.client().requestSnapshot();
        cluster.await("a snapshot", () -> cluster.client().snapshots() > before);
        cluster.await(
                "everybody's snapshot",
                () -> cluster.members().stream()
                        .allMatch(member -> !member.isUp() || latestRecorded(member) > recorded));
    }

    private static long latestRecorded(MemberUnderTest member) {
        return member.recordedSnapshots().stream().max(Long::compare).orElse(0L);
    }

    private static long latestRecorded(MemberCluster cluster) {
        return cluster.members().stream()
                .mapToLong(DiskScenarios::latestRecorded)
                .max()
                .orElse(0);
    }

    private static void restartAll(MemberCluster cluster) throws IOException {
        cluster.members().forEach(MemberUnderTest::stop);
        cluster.mend();
        cluster.awaitOrders(SOME_ORDERS);
    }

    private static void startFromSnapshot(MemberCluster cluster) throws IOException {
        snapshot(cluster);
        cluster.awaitOrders(SOME_ORDERS);
        restartAll(cluster);
    }

    private static void startFromOldSnapshot(MemberCluster cluster) throws IOException {
        cluster.awaitLeader().kill();
        cluster.awaitOrders(SOME_ORDERS);
        cluster.mend();
        snapshot(cluster);
        cluster.awaitLeader().kill();
        cluster.awaitOrders(SOME_ORDERS);
        restartAll(cluster);
    }

    /** With nobody there who says anything only the cluster's timer moves the log on. */
    private static void timerGoesOn(MemberCluster cluster) throws IOException {
        snapshot(cluster);
        cluster.client().load(false);
        cluster.await("the rest", cluster.client()::isDone);
        cluster.members().forEach(MemberUnderTest::stop);
        cluster.network().isolate(Ports.CLIENTS);
        cluster.startAll();
        final MemberUnderTest leader = cluster.awaitLeader();
        final long position = leader.state().position() + SOME_ORDERS * 64L;
        cluster.await("a log that goes on by itself", () -> leader.state().position() > position);
    }

    private static void missedSnapshot(MemberCluster cluster) throws IOException {
        final MemberUnderTest follower =
                cluster.followersOf(cluster.awaitLeader()).getFirst();
        follower.kill();
        snapshot(cluster);
        follower.start();
        cluster.awaitOrders(SOME_ORDERS);
        restartAll(cluster);
    }

    private static void skippedSnapshots(MemberCluster cluster) throws IOException {
        final MemberUnderTest follower = killFollower(cluster);
        for (int i = 0; i < 3; i++) {
            snapshot(cluster);
        }
        final long latest = latestRecorded(cluster);
        cluster.await(
                "the others to report their snapshot",
                () -> cluster.followersOf(follower).stream().allMatch(member -> member.snapshotPosition() == latest));
        follower.start();
        cluster.await("the latest snapshot", () -> latestRecorded(follower) == latest);
        assertThat(follower.recordedSnapshots()).containsExactly(latest);
        assertThat(SegmentFiles.recordings(archive(follower), Snapshots.STREAM)).hasSize(1);
        cluster.awaitOrders(SOME_ORDERS);
        restartAll(cluster);
    }

    private static void manySnapshots(MemberCluster cluster) {
        for (int i = 0; i < 5; i++) {
            snapshot(cluster);
            cluster.awaitOrders(SOME_ORDERS / 4);
        }
    }

    private static MemberUnderTest killFollower(MemberCluster cluster) throws IOException {
        final MemberUnderTest follower =
                cluster.followersOf(cluster.awaitLeader()).getFirst();
        follower.kill();
        return follower;
    }

    private static void lostDisk(MemberCluster cluster) throws IOException {
        cluster.awaitAcquaintance();
        final MemberUnderTest follower = killFollower(cluster);
        IoUtil.delete(follower.directory().toFile(), false);
        assertThatThrownBy(follower::start).hasMessageContaining("lockstep replace --id " + follower.id());
        replace(cluster, follower);
    }

    /** Of a member that runs, while it takes a snapshot. */
    private static void replacedByCopy(MemberCluster cluster) throws IOException {
        snapshot(cluster);
        final MemberUnderTest follower = killFollower(cluster);
        IoUtil.delete(follower.directory().toFile(), false);
        cluster.client().requestSnapshot();
        replace(cluster, follower);
    }

    /** The last that was written never came to the disk: it ends behind a whole entry. */
    private static void cutOff(MemberCluster cluster) throws IOException {
        final MemberUnderTest follower = killFollower(cluster);
        cut(follower, entryNearTheEnd(follower), 0);
        follower.start();
        cluster.awaitOrders(SOME_ORDERS);
    }

    /** Its list of terms came to the disk, and the log around the last election did not. That term goes on meanwhile. */
    private static void cutBeforeTerm(MemberCluster cluster) throws IOException {
        final MemberUnderTest former = cluster.awaitLeader();
        final long before = former.state().position();
        cluster.awaitOrders(SOME_ORDERS);
        former.stop();
        final MemberUnderTest leader = cluster.awaitLeaderOtherThan(List.of(former));
        former.start();
        cluster.await("all to take part", () -> cluster.members().stream().noneMatch(MemberUnderTest::isInElection));
        cluster.awaitOrders(SOME_ORDERS);
        final MemberUnderTest follower = cluster.followersOf(leader).getFirst();
        follower.kill();
        cut(follower, before, 0);
        follower.start();
        cluster.await("it to take part", () -> !follower.isInElection());
    }

    /** The last that was written came to the disk by half: it is cut off, and comes again from the leader. */
    private static void torn(MemberCluster cluster) throws IOException {
        final MemberUnderTest follower = killFollower(cluster);
        cut(follower, entryNearTheEnd(follower), HEAD_OF_AN_ENTRY);
        follower.start();
        cluster.awaitOrders(SOME_ORDERS);
    }

    /** Where one begins. */
    private static long entryNearTheEnd(MemberUnderTest member) throws IOException {
        return ends(member).get(ends(member).size() - SOME_ORDERS);
    }

    /** Of each entry. */
    private static List<Long> ends(MemberUnderTest member) throws IOException {
        final List<Long> ends = new ArrayList<>();
        new LogReader(archive(member), false)
                .read(Long.MAX_VALUE, (position, flags, buffer, offset, length) -> ends.add(position));
        return ends;
    }

    /** As a power failure does: the lost part was not recorded as fsynced. */
    private static void cut(MemberUnderTest member, long entry, int keptBytes) throws IOException {
        new ForcedLog(member.directory()).onTruncation(entry);
        for (SegmentFiles.Segment segment : SegmentFiles.find(archive(member))) {
            try (RandomAccessFile file = new RandomAccessFile(segment.file().toFile(), "rw")) {
                final long length = file.length();
                file.setLength(Math.clamp(entry + keptBytes - segment.position(), 0, length));
                file.setLength(length);
            }
        }
    }

    /** What is spoiled was on the disk: no power cut explains it. */
    private static void spoiledLog(MemberCluster cluster) throws IOException {
        cluster.await(
                "a whole segment on every disk",
                () -> cluster.members().stream().allMatch(DiskScenarios::hasForced));
        final MemberUnderTest follower = killFollower(cluster);
        final long spoiled = ends(follower).get(SOME_ORDERS) + HEAD_OF_AN_ENTRY;
        for (SegmentFiles.Segment segment : SegmentFiles.find(archive(follower))) {
            final long at = spoiled - segment.position();
            if (at >= 0 && at < MemberCluster.TERM_LENGTH) {
                flip(segment.file(), at);
            }
        }
        follower.start();
        assertThat(archive(follower)).isDirectoryContaining("glob:**.damaged");
        cluster.awaitOrders(SOME_ORDERS);
    }

    private static boolean hasForced(MemberUnderTest member) {
        try {
            return new ForcedLog(member.directory()).position(0) > MemberCluster.TERM_LENGTH;
        } catch (IOException e) {
            return false;
        }
    }

    /** It starts from what was before. */
    private static void spoiledSnapshot(MemberCluster cluster) throws IOException {
        snapshot(cluster);
        final MemberUnderTest follower = killFollower(cluster);
        final List<List<SegmentFiles.Segment>> snapshots = SegmentFiles.recordings(archive(follower), Snapshots.STREAM);
        flip(snapshots.getLast().getFirst().file(), SNAPSHOT_SPOILED);
        follower.start();
        cluster.awaitOrders(SOME_ORDERS);
    }

    /** As the runbook says. */
    static void replace(MemberCluster cluster, MemberUnderTest member, String... options) throws IOException {
        member.stop();
        final MemberUnderTest.Answer answer = member.replace(options);
        assertThat(answer.exitCode()).as(answer.text()).isZero();
        member.start();
        cluster.awaitOrders(SOME_ORDERS);
    }

    static void flip(Path path, long at) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(at);
            final int value = file.read();
            file.seek(at);
            file.write(value ^ 0x10);
        }
    }

    private static Path archive(MemberUnderTest member) {
        return member.directory().resolve("archive");
    }
}
