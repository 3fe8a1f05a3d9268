package io.lockstep.clusternode.aeron;

import io.aeron.Aeron;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.lockstep.process.ProcessClock;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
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
            final Set<Long> torn = tornSnapshots(recordings, logId, catalog, isForcing);
            final Recording log = recordings.get(logId);
            if (raft != null && log != null) {
                giveUp(raft, torn);
                cutLog(log, forcedLog.position(logId), snapshotPosition(raft), isForcing);
                final Recording left =
                        Objects.requireNonNull(Recording.all(archive).get(logId));
                final long end = TornTail.writtenEnd(left);
                catalog.limitStopPosition(logId, TornTail.wholeEnd(left.fromLastFile()));
                giveUpBehind(raft, end);
                mustReach(log, snapshotPosition(raft));
                forgetTermsBehind(raft, cluster, end);
            }
        }
    }

    private static Set<Long> tornSnapshots(
            NavigableMap<Long, Recording> recordings, long logId, CatalogFile catalog, boolean isForcing)
            throws IOException {
        final Set<Long> torn = new HashSet<>();
        int looked = 0;
        for (Recording other : recordings.descendingMap().values()) {
            if (other.id() != logId
                    && looked++ < SNAPSHOTS
                    && (TornTail.cut(other, other.lastBut(1), 0, isForcing)
                            || TornTail.wholeEnd(other.fromLastFile()) < catalog.stopPosition(other.id()))) {
                torn.add(other.id());
            }
        }
        return torn;
    }

    /**
     * In which term the member has voted last. The cluster makes the file, and leaves it to the kernel to bring it to the disk: after a
     * power cut soon after, it would be empty, and the member would not start; or old, and the member might vote twice in a term.
     */
    private static void keepVotes(File cluster) throws IOException {
        Files.createDirectories(cluster.toPath());
        final long voted = new VoteFile(cluster).read();
        try {
            knowOf(voted, cluster);
        } catch (IllegalStateException e) {
            final File votes = new File(cluster, NodeStateFile.FILENAME);
            LOG.warn("{} was not fsynced before a power failure, and is recreated", votes);
            Files.delete(votes.toPath());
            knowOf(voted, cluster);
        }
    }

    private static void knowOf(long vote, File cluster) throws IOException {
        try (NodeStateFile votes = new NodeStateFile(cluster, true, AT_ONCE)) {
            votes.proposeMaxCandidateTermId(vote, Aeron.NULL_VALUE, ProcessClock.epochMs());
        }
    }

    /** Of a log that an older build wrote it is not known what was forced: all but the last two segments, most likely. */
    private static void cutLog(Recording log, long known, long snapshotPosition, boolean isForcing) throws IOException {
        final long forced = known < 0 ? log.lastBut(1) : known;
        mustReach(log, snapshotPosition);
        TornTail.cut(log, Math.min(snapshotPosition, forced), forced, isForcing);
    }

    private static void mustReach(Recording log, long snapshotPosition) throws IOException {
        if (snapshotPosition < log.segments().firstKey()) {
            throw new IOException(
                    "the log in " + log.segments().firstEntry().getValue().getParent() + " begins at "
                            + log.segments().firstKey()
                            + ", and there is no complete snapshot to start from. See ops/runbooks/damaged-log.md");
        }
    }

    /** Of the last one; 0 where there is none. */
    public static long snapshotPosition(RecordingLog raft) {
        final RecordingLog.@Nullable Entry snapshot = raft.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
        return snapshot == null ? 0 : snapshot.logPosition;
    }

    private static void giveUp(RecordingLog raft, Set<Long> torn) {
        while (isTorn(raft, ConsensusModule.Configuration.SERVICE_ID, torn) || isTorn(raft, 0, torn)) {
            LOG.warn("the snapshot at {} is incomplete: using the previous one", snapshotPosition(raft));
            raft.invalidateLatestSnapshot();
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

    private static boolean isTorn(RecordingLog raft, int serviceId, Set<Long> torn) {
        final RecordingLog.@Nullable Entry snapshot = raft.getLatestSnapshot(serviceId);
        return snapshot != null && torn.contains(snapshot.recordingId);
    }
}
