package io.lockstep.clusternode.aeron;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterException;
import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.process.ProcessClock;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a member's directory whole before anything starts there. Its log is looked at from its last snapshot on, from where it will
 * be replayed, and loses an end that is there in parts. A snapshot that is, is given up for the one before; terms
 * behind its end are forgotten. An empty file of votes begins anew.
 */
public final class AfterPowerCut {
    private static final Logger LOG = LoggerFactory.getLogger(AfterPowerCut.class);

    /** Other recordings are snapshots, two for each. Only the last ones can have been written when the power went. */
    private static final int SNAPSHOTS = 8;

    /** Aeron's word for what is brought to the disk at once. */
    private static final int AT_ONCE = 1;

    private AfterPowerCut() {}

    /**
     * Repairs what can be.
     *
     * @throws IOException where more is damaged than a power cut explains
     */
    public static void repair(File archive, File cluster, ForcedLog forcedLog, boolean isForcing) throws IOException {
        keepVotes(cluster);
        final NavigableMap<Long, Recording> recordings = Recording.all(archive);
        if (recordings.isEmpty()) {
            return;
        }
        final File state = new File(cluster, RecordingLog.RECORDING_LOG_FILE_NAME);
        try (RecordingLog raft = state.exists() ? new RecordingLog(cluster, false) : null) {
            final long logId = raft == null ? RecordingPos.NULL_RECORDING_ID : raft.findLastTermRecordingId();
            final CatalogFile catalog = new CatalogFile(archive);
            final Recording log = recordings.get(logId);
            if (raft != null && log != null) {
                giveUpDamaged(raft, log, archive, catalog);
                final long end = cutLog(log, forcedLog, catalog.stopPosition(logId), snapshotPosition(raft), isForcing);
                catalog.limitStopPosition(logId, Math.max(0, forcedLog.position(logId)), end);
                giveUpBehind(raft, end);
                giveUpDamaged(raft, log, archive, catalog);
                forgetTermsBehind(raft, cluster, end);
            }
            cutSnapshots(recordings, logId);
        }
    }

    private static void cutSnapshots(NavigableMap<Long, Recording> recordings, long logId) throws IOException {
        int looked = 0;
        for (Recording other : recordings.descendingMap().values()) {
            if (other.id() != logId && looked++ < SNAPSHOTS) {
                final TornTail tail = TornTail.find(other, other.lastBut(1));
                if (!tail.isEmpty()) {
                    tail.cut();
                }
            }
        }
    }

    /**
     * In which term the member has voted last. The cluster makes the file, and leaves it to the kernel to bring it to the disk: after a
     * power cut soon after, it would be empty, and the member would not start; or old, and the member might vote twice in a term.
     */
    private static void keepVotes(File cluster) throws IOException {
        Files.createDirectories(cluster.toPath());
        final long voted = new VoteFile(cluster).newestTerm();
        try {
            knowOf(voted, cluster);
        } catch (IllegalStateException | IndexOutOfBoundsException | ClusterException e) {
            final File votes = new File(cluster, NodeStateFile.FILENAME);
            LOG.warn("{} is incomplete, and is recreated from the last vote", votes);
            Files.delete(votes.toPath());
            knowOf(voted, cluster);
        }
    }

    private static void knowOf(long vote, File cluster) throws IOException {
        try (NodeStateFile votes = new NodeStateFile(cluster, true, AT_ONCE)) {
            new VoteFile(cluster)
                    .repairFrom(votes.proposeMaxCandidateTermId(vote, Aeron.NULL_VALUE, ProcessClock.epochMs()));
        }
    }

    /** Of a log that an older build wrote it is not known what was forced: all but the last two segments, most likely. */
    private static long cutLog(
            Recording log, ForcedLog forcedLog, long stopPosition, long snapshotPosition, boolean isForcing)
            throws IOException {
        final long known = forcedLog.position(log.id());
        final long forced = known < 0 ? log.lastBut(1) : known;
        final TornTail tail = TornTail.find(log, Math.max(log.compressedEnd(), Math.min(snapshotPosition, forced)));
        if (tail.position() != stopPosition) { // otherwise the archive itself has ended the log here
            tail.requireUnsynced(forced, isForcing);
        }
        if (!tail.isEmpty()) {
            if (tail.position() != stopPosition && !tail.isInterruptedWrite()) {
                new LogEndMarkers(forcedLog.file().resolveSibling("")).markAsCut(tail.file());
            }
            tail.cut();
        }
        forcedLog.onTruncation(tail.position());
        return tail.position();
    }

    /** Of the last one; 0 where there is none. */
    public static long snapshotPosition(RecordingLog raft) {
        final RecordingLog.@Nullable Entry snapshot = raft.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
        return snapshot == null ? 0 : snapshot.logPosition;
    }

    /** A snapshot holds nothing that the log does not, so an earlier one leads to the same state. */
    private static void giveUpDamaged(RecordingLog raft, Recording log, File archive, CatalogFile catalog)
            throws IOException {
        final long begin = log.segments().firstKey();
        final String noSnapshot =
                "the log in " + archive + " begins at " + begin + ", and there is no complete snapshot to start from";
        for (Path file = damagedPart(raft, archive, catalog);
                file != null;
                file = damagedPart(raft, archive, catalog)) {
            final long position = snapshotPosition(raft);
            if (begin > 0
                    && raft.entries().stream()
                            .noneMatch(entry -> entry.isValid
                                    && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT
                                    && entry.logPosition >= begin
                                    && entry.logPosition < position)) {
                throw new DamagedDataException(file + " is damaged or missing, " + noSnapshot);
            }
            LOG.warn("the snapshot at {} is incomplete or damaged in {}: using the previous one", position, file);
            raft.invalidateLatestSnapshot();
        }
        if (snapshotPosition(raft) < begin) {
            throw new DamagedDataException(noSnapshot);
        }
    }

    /** What comes next would be written where the log ends, and a member that starts from such a snapshot would never see it. */
    private static void giveUpBehind(RecordingLog raft, long end) {
        while (snapshotPosition(raft) > end) {
            LOG.warn(
                    "the log ends at {}, before the snapshot at {}: using the previous snapshot",
                    end,
                    snapshotPosition(raft));
            raft.invalidateLatestSnapshot();
        }
    }

    /** It votes in none of them again. */
    private static void forgetTermsBehind(RecordingLog raft, File cluster, long end) throws IOException {
        final RecordingLog.Entry last = raft.findLastTerm();
        if (LostTerms.isLost(last, end)) {
            LOG.warn(
                    "the log ends at {}, before the start of term {}: the leader will replicate it again",
                    end,
                    last.leadershipTermId);
            knowOf(last.leadershipTermId, cluster);
            LostTerms.forget(cluster, raft.entries(), end);
        }
    }

    /** The first file of the latest snapshot that is not intact. */
    private static @Nullable Path damagedPart(RecordingLog raft, File archive, CatalogFile catalog) throws IOException {
        for (final int service : List.of(ConsensusModule.Configuration.SERVICE_ID, 0)) {
            final RecordingLog.Entry part = raft.getLatestSnapshot(service);
            if (part == null) {
                return null;
            }
            final Recording recording = Recording.all(archive).get(part.recordingId);
            if (recording == null || recording.segments().firstKey() > 0) {
                return Recording.segment(archive, part.recordingId, 0);
            }
            final TornTail tail = TornTail.find(recording, 0);
            final long stop = catalog.stopPosition(part.recordingId);
            if (stop == AeronArchive.NULL_POSITION ? !tail.isEmpty() : tail.position() != stop) {
                return tail.file();
            }
        }
        return null;
    }
}
