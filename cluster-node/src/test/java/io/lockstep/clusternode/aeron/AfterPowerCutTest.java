package io.lockstep.clusternode.aeron;

import static io.lockstep.clusternode.aeron.MadeRecording.FRAME;
import static io.lockstep.clusternode.aeron.MadeRecording.SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.archive.codecs.CatalogHeaderEncoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderEncoder;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.lockstep.clusternode.storage.LogEndMarkers;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log of four segments, recording 0, and two snapshots of two recordings each: 1 and 2, 3 and 4. */
final class AfterPowerCutTest {
    private static final int FULL = SEGMENT / FRAME;
    private static final int SOME = 1_000;

    @TempDir
    private Path directory;

    @BeforeEach
    void write() throws IOException {

        Files.createDirectories(archive().toPath());
        Files.createDirectories(cluster().toPath());
        for (int i = 0; i < 4; i++) {
            new MadeRecording(i == 3 ? SOME : FULL).save(file(0, i));
        }
        for (int recording = 1; recording <= 4; recording++) {
            new MadeRecording(SOME).save(file(recording, 0));
        }
        try (RecordingLog raft = new RecordingLog(cluster(), true)) {
            raft.appendTerm(0, 0, 0, 1);
            for (int i = 0; i < 2; i++) {
                final long position = (i + 1L) * SEGMENT + FRAME;
                raft.appendSnapshot(1 + 2 * i, 0, 0, position, 2, 0);
                raft.appendSnapshot(2 + 2 * i, 0, 0, position, 2, ConsensusModule.Configuration.SERVICE_ID);
            }
        }
    }

    private File archive() {
        return directory.resolve("archive").toFile();
    }

    private File cluster() {
        return directory.resolve("cluster").toFile();
    }

    private void repair() throws IOException {
        AfterPowerCut.repair(archive(), cluster(), new ForcedLog(directory), false);
    }

    private Path file(int recording, int segment) {
        return archive().toPath().resolve(recording + "-" + (long) segment * SEGMENT + ".rec");
    }

    private long snapshotPosition() {
        try (RecordingLog raft = new RecordingLog(cluster(), false)) {
            final RecordingLog.Entry latest = raft.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
            return latest == null ? 0 : latest.logPosition;
        }
    }

    @Test
    void shouldLeaveWhatIsWhole() throws IOException {
        repair();
        assertThat(snapshotPosition()).isEqualTo(2 * SEGMENT + FRAME);
        assertThat(file(0, 3)).hasBinaryContent(new MadeRecording(SOME).first(SOME));
    }

    @Test
    void shouldBeginVotesAnewThatNeverCameToTheDisk() throws IOException {
        Files.write(cluster().toPath().resolve(NodeStateFile.FILENAME), new byte[1 << 20]);
        repair();
        try (NodeStateFile votes = new NodeStateFile(cluster(), false, 0)) {
            votes.updateCandidateTermId(7, 0, 0);
        }
        repair();
        try (NodeStateFile votes = new NodeStateFile(cluster(), false, 0)) {
            assertThat(votes.candidateTerm().candidateTermId()).isEqualTo(7);
        }
    }

    /** What the cluster wrote down of a vote is lost; the vote was heard. */
    @Test
    void shouldNotVoteTwiceInATerm() throws IOException {
        repair();
        new VoteFile(cluster()).write(7);
        repair();
        try (NodeStateFile votes = new NodeStateFile(cluster(), false, 0)) {
            assertThat(votes.candidateTerm().candidateTermId()).isEqualTo(7);
        }
    }

    @Test
    void shouldRestoreItsCandidacyIfAeronsFileHasAnEarlierTerm() throws IOException {
        repair();
        new VoteFile(cluster()).write(6);
        new VoteFile(cluster()).writeCandidacy(7);
        try (NodeStateFile votes = new NodeStateFile(cluster(), false, 0)) {
            votes.updateCandidateTermId(5, 0, 0);
        }
        repair();
        try (NodeStateFile votes = new NodeStateFile(cluster(), false, 0)) {
            assertThat(votes.candidateTerm().candidateTermId()).isEqualTo(7);
        }
        assertThat(new VoteFile(cluster()).read()).isEqualTo(6);
    }

    @Test
    void shouldRestoreItsVoteFromAeronsFile() throws IOException {
        final VoteFile votes = new VoteFile(cluster());
        final Path file = cluster().toPath().resolve("last-vote");
        votes.write(7);
        repair();
        final byte[] flipped = Files.readAllBytes(file);
        flipped[Long.BYTES - 1] ^= 2;
        for (final byte[] damaged : new byte[][] {flipped, new byte[flipped.length], new byte[3]}) {
            Files.write(file, damaged);
            repair();
            assertThat(votes.read()).isEqualTo(7);
        }
        Files.delete(file);
        repair();
        assertThat(votes.read()).isEqualTo(7);
    }

    @Test
    void shouldGoBackToTheSnapshotBefore() throws IOException {
        new MadeRecording(SOME).spoil(SOME - 1).save(file(3, 0));
        repair();
        assertThat(snapshotPosition()).isEqualTo(SEGMENT + FRAME);
    }

    /** Writes a catalog in which recording N has the Nth stop position. */
    private void catalog(long... stopPositions) throws IOException {
        final int entryLength = 256;
        final UnsafeBuffer catalog = new UnsafeBuffer(new byte[4_096]);
        new CatalogHeaderEncoder().wrap(catalog, 0).alignment(64);
        for (int id = 0; id < stopPositions.length; id++) {
            final int entry = CatalogHeaderEncoder.BLOCK_LENGTH + id * entryLength;
            new RecordingDescriptorHeaderEncoder()
                    .wrap(catalog, entry)
                    .length(entryLength - RecordingDescriptorHeaderEncoder.BLOCK_LENGTH);
            new RecordingDescriptorEncoder()
                    .wrap(catalog, entry + RecordingDescriptorHeaderEncoder.BLOCK_LENGTH)
                    .recordingId(id)
                    .stopPosition(stopPositions[id]);
        }
        Files.write(archive().toPath().resolve("archive.catalog"), catalog.byteArray());
    }

    @Test
    void shouldGiveUpASnapshotThatEndsBeforeItsStopPosition() throws IOException {
        final long end = SOME * FRAME;
        catalog(3L * SEGMENT + end, end, end, end + FRAME, end);
        repair();
        assertThat(snapshotPosition()).isEqualTo(SEGMENT + FRAME);
        assertThat(new CatalogFile(archive()).stopPosition(0)).isEqualTo(3L * SEGMENT + end);
    }

    @Test
    void shouldClearAStopPositionThatTheLogDoesNotReach() throws IOException {
        catalog(4L * SEGMENT + FRAME);
        repair();
        assertThat(new CatalogFile(archive()).stopPosition(0)).isNegative();
    }

    @Test
    void shouldCutOffTheLogWhereTheLastSegmentsHaveAHole() throws IOException {
        new MadeRecording(FULL).lose(SOME, 1).save(file(0, 2));
        repair();
        assertThat(file(0, 2)).hasBinaryContent(new MadeRecording(SOME).first(SOME));
        assertThat(file(0, 3)).doesNotExist();
    }

    /** The snapshot came to the disk, and the end of the log did not. */
    @Test
    void shouldGiveUpASnapshotThatTheLogDoesNotReach() throws IOException {
        Files.delete(file(0, 3));
        new MadeRecording(0).save(file(0, 2));
        repair();
        assertThat(snapshotPosition()).isEqualTo(SEGMENT + FRAME);
    }

    /** A member that starts with it would say for ever that it joins. */
    @Test
    void shouldSayWhatNoPowerCutHasDone() throws IOException {
        new MadeRecording(FULL).spoil(SOME).save(file(0, 2));
        new ForcedLog(directory)
                .force(Recording.all(archive()).values().iterator().next(), 3L * SEGMENT);
        assertThatThrownBy(() -> repair()).hasMessageContaining("a power failure is not the cause");
        assertThat(file(0, 3)).exists();
    }

    private void forceUpTo(long position) throws IOException {
        new ForcedLog(directory).force(Recording.all(archive()).firstEntry().getValue(), position);
    }

    @Test
    void shouldRefuseALogThatEndsBeforeItsFsyncedPosition() throws IOException {
        forceUpTo(3L * SEGMENT + SOME * FRAME);
        new MadeRecording(SOME - 1).save(file(0, 3));
        assertThatThrownBy(this::repair).hasMessageContaining(file(0, 3) + " is damaged");
    }

    @Test
    void shouldAcceptALogThatAnElectionHasTruncated() throws IOException {
        forceUpTo(3L * SEGMENT + SOME * FRAME);
        new MadeRecording(1).save(file(0, 3));
        catalog(3L * SEGMENT + FRAME);
        repair();
        assertThat(new ForcedLog(directory).position(0)).isEqualTo(3L * SEGMENT + FRAME);
    }

    /** Any subset of the sectors that were written since the last fsync may reach the disk. */
    @Test
    void shouldStartWithoutAHaltAfterAnyPowerFailure() throws IOException {
        final byte[] written = new MadeRecording(SOME).first(SOME);
        final int forced = (SOME - 49) * FRAME;
        forceUpTo(3L * SEGMENT + forced);
        final Random random = new Random(1);
        for (int run = 0; run < 20; run++) {
            final byte[] left = written.clone();
            for (int sector = forced & -512; sector < SOME * FRAME; sector += 512) {
                if (random.nextInt(3) == 0) {
                    Arrays.fill(left, Math.max(forced, sector), sector + 512, (byte) 0);
                }
            }
            Files.write(file(0, 3), left);
            AfterPowerCut.repair(archive(), cluster(), new ForcedLog(directory), true);
            assertThat(FrameScan.of(file(0, 3)).end()).isGreaterThanOrEqualTo(forced);
            assertThat(new LogEndMarkers(directory).onStart("boot", true)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {SOME - 5, SOME - 1})
    void shouldReportALossForAChangedByteAfterTheRecordedPosition(int frame) throws IOException {
        new MadeRecording(SOME).spoil(frame).save(file(0, 3));
        repair();
        assertThat(new LogEndMarkers(directory).onStart("boot", true))
                .get()
                .asString()
                .contains(file(0, 3).toString());
    }

    @Test
    void shouldSayThatNothingIsLeftToBeginWith() throws IOException {
        Files.delete(file(0, 0));
        for (int recording = 1; recording <= 4; recording++) {
            new MadeRecording(SOME).spoil(SOME - 1).save(file(recording, 0));
        }
        assertThatThrownBy(() -> repair()).hasMessageContaining("no complete snapshot");
    }
}
