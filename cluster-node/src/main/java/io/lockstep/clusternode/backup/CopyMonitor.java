package io.lockstep.clusternode.backup;

import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.exceptions.TimeoutException;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.aeron.AfterPowerCut;
import io.lockstep.clusternode.maintenance.DiskMonitor;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.process.FreeSpace;
import io.lockstep.process.log.DifferentCellException;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.status.CountersReader;
import org.jspecify.annotations.Nullable;

/** Controls a {@link LiveCopy} from its thread, and publishes its progress. */
final class CopyMonitor implements ClusterBackupEventsListener {
    /** The log of a cell with a leader grows ten times a second at least. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long LONGEST_BACK_OFF_NS = TimeUnit.SECONDS.toNanos(2);

    private static final String NOBODY =
            "no follower responds: check that the cell is running, and that the firewall allows UDP"
                    + " in both directions";

    /** Ends a try, and says why; the next one follows by itself. */
    private static final class NotNow extends RuntimeException {
        private NotNow(String why) {
            super(why);
        }
    }

    private final CopySource source;
    private final DiskMonitor disk;
    private long recordingId = RecordingPos.NULL_RECORDING_ID;
    private int recordingCounter;

    /** The copy's list of terms, from when Aeron has added to it until it was looked at. */
    private @Nullable RecordingLog updated;

    private volatile long termPosition;
    private volatile @Nullable CountersReader counters;
    private volatile long position;
    private volatile long grownNs = System.nanoTime();
    private volatile long snapshotPosition;
    private volatile boolean isWhole;
    private volatile boolean isClosed;
    private volatile String trouble = NOBODY;
    private volatile CopySource.@Nullable Misfit misfit;
    private volatile boolean hasEnded;

    /** @param isWhole whether the copy has the beginning of the log, or a snapshot */
    CopyMonitor(NodeConfig config, DataDirectory copy, boolean isWhole) {
        source = new CopySource(config, copy);
        disk = new DiskMonitor(new FreeSpace(copy.path(), config.upkeep().warnBelow()), config.upkeep());
        this.isWhole = isWhole;
        if (isWhole) {
            try (RecordingLog log = new RecordingLog(copy.cluster(), false)) {
                snapshotPosition = AfterPowerCut.snapshotPosition(log);
                termPosition = log.findLastTerm().termBaseLogPosition;
            }
        }
    }

    CopySource source() {
        return source;
    }

    /** @param newCounters of the copy's media driver */
    void watch(CountersReader newCounters) {
        counters = newCounters;
    }

    @Override
    public void onBackupQuery() {}

    /**
     * Aeron fetches the snapshots that are left in the list. A new copy records the log before any snapshot, so that the log has the same
     * recording id and file names as at a member. Its first snapshot may be ahead of its log, because a member offers only its newest.
     * Later ones may not: nobody could start from them.
     */
    @Override
    public void onBackupResponse(ClusterMember[] all, ClusterMember member, List<RecordingLog.Snapshot> snapshots) {
        if (disk.look() == DiskSpace.HARDLY_ANY) {
            throw new NotNow("the disk is nearly full");
        }
        try {
            if (!isRecording()) {
                position = 0;
                source.check(member.id());
            }
            if (updated != null) {
                source.addMissingTerms(updated, member.id());
                updated = null;
            }
            if (!isWhole) {
                source.noteColdPlace(member.id());
            }
        } catch (CopySource.Misfit e) {
            misfit = e;
            throw new AgentTerminationException(e);
        } catch (IOException e) {
            throw new NotNow(String.valueOf(e.getMessage()));
        }
        if (snapshots.isEmpty() && snapshotPosition == 0 && position > 0 && source.hasBeginning()) {
            isWhole = true;
        }
        final boolean needsFirst = !isWhole && snapshotPosition == 0 && recordingId != RecordingPos.NULL_RECORDING_ID;
        if (!needsFirst) {
            snapshots.removeIf(
                    snapshot -> snapshot.logPosition() > position || snapshot.logPosition() <= snapshotPosition);
        }
    }

    private boolean isRecording() {
        final CountersReader reader = counters;
        return reader != null
                && recordingId != RecordingPos.NULL_RECORDING_ID
                && RecordingPos.isActive(reader, recordingCounter, recordingId);
    }

    @Override
    public void onUpdatedRecordingLog(RecordingLog log, List<RecordingLog.Snapshot> snapshots) {
        updated = log;
        termPosition = log.findLastTerm().termBaseLogPosition;
        if (!snapshots.isEmpty()) {
            snapshotPosition = snapshots.getFirst().logPosition();
        }
    }

    @Override
    public void onLiveLogProgress(long newRecordingId, long counterId, long newPosition) {
        recordingId = newRecordingId;
        recordingCounter = (int) counterId;
        position = newPosition;
        if (snapshotPosition > 0 && newPosition >= snapshotPosition) {
            isWhole = true;
        }
        grownNs = System.nanoTime();
        trouble = NOBODY;
    }

    /**
     * Members of older builds refuse two copies that ask at the same moment. A random wait keeps their next tries from colliding
     * again.
     */
    @Override
    public void onPossibleFailure(Exception error) {
        onError(error);
        if (String.valueOf(error.getMessage()).contains(EventCode.AUTHENTICATION_REJECTED.name())) {
            LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(LONGEST_BACK_OFF_NS));
        }
    }

    /** Of any part of the copy. All but an {@link Error} and the end of a thread are tried again. */
    void onError(Throwable error) {
        if (isClosed || hasEnded || error instanceof TimeoutException) {
            return;
        }
        if (error instanceof DifferentCellException) {
            misfit = new CopySource.Misfit("this copy belongs to another cell: " + error.getMessage());
        }
        trouble = error instanceof NotNow ? String.valueOf(error.getMessage()) : error.toString();
        if (error instanceof Error || error instanceof AgentTerminationException) {
            onEnd();
        }
    }

    void onEnd() {
        hasEnded = true;
    }

    /** What goes wrong from now on is of no interest. */
    void onClose() {
        isClosed = true;
    }

    /** @throws IOException with why, where the copy has ended by itself */
    void mustGoOn() throws IOException {
        final CopySource.Misfit found = misfit;
        if (found != null) {
            throw found;
        }
        if (hasEnded) {
            throw new IOException("the copy failed: " + trouble);
        }
    }

    /** Up to where the copy has the log; 0 until it records. */
    long position() {
        return position;
    }

    /** Of the copy's last snapshot; 0 where it has none. */
    long snapshotPosition() {
        return snapshotPosition;
    }

    /** Whether it has the beginning of the log, or a snapshot and the log up to it. */
    boolean isWhole() {
        return isWhole;
    }

    /** Whether a member could start from it: Aeron writes the newest term down at once, long before the log may have come to it. */
    boolean isOfUse() {
        return isWhole && position > termPosition;
    }

    /** Whether no log has come for seconds. */
    boolean isStuck() {
        return System.nanoTime() - grownNs > SILENCE_NS;
    }

    /** Why, where it is stuck. */
    String trouble() {
        return trouble;
    }
}
