package io.lockstep.process.status;

import io.aeron.cluster.ElectionState;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A member's {@code /status}. The status of a backup or of an older build lacks some fields, which are then null or 0.
 *
 * @param cellIdentity in hexadecimal
 * @param commitPositionCounterId the ID of Aeron's counter in this run of the member; -1 until it exists
 * @param electionState the code of Aeron's {@link ElectionState}; -1 until the consensus module has started
 * @param position the log position that the engine has applied
 * @param stateHash in hexadecimal, because not every JSON reader keeps 64 bits
 * @param snapshotPosition the log position of the latest snapshot
 * @param logBegin the first log position on the member's own disk
 * @param compressedEnd the position up to which the log is compressed
 * @param diskDaysLeft until the member's disk restricts trading; null in the first minute, and while its free space does not shrink
 * @param diskFillsSoon whether a reliable forecast has fallen below 30 days
 * @param disksOfCell the free disk space of a majority of members: ENOUGH, LITTLE or HARDLY_ANY
 * @param strategies the kinds and versions of the strategy jars that the member has
 * @param quarantines the log entries that operators have quarantined, which every replay must honour
 * @param damage one sentence for each damaged file that is not repaired yet
 */
public record MemberStatus(
        int id,
        @Nullable String cellIdentity,
        Role role,
        long commitPosition,
        int commitPositionCounterId,
        long leadershipTerm,
        long electionState,
        long position,
        long inputs,
        @Nullable String stateHash,
        long openOrders,
        long hashReportsAgreed,
        long hashReportsContradicted,
        long snapshots,
        @Nullable Long snapshotPosition,
        long logBegin,
        long compressedEnd,
        @Nullable Double diskDaysLeft,
        boolean diskFillsSoon,
        @Nullable String disksOfCell,
        boolean failed,
        @Nullable List<String> strategies,
        @Nullable List<String> quarantines,
        @Nullable List<String> damage) {
    /** The Raft role; JOINING until a member or backup has caught up. */
    public enum Role {
        LEADER,
        FOLLOWER,
        CANDIDATE,
        JOINING,
        BACKUP
    }

    public MemberStatus {
        Objects.requireNonNull(role, "a status has a role");
    }

    public boolean isElecting() {
        return electionState >= 0 && electionState != ElectionState.CLOSED.code();
    }

    /** Whether the disks of a majority are so full that the cell takes no snapshots. */
    public boolean areDisksNearlyFull() {
        return "HARDLY_ANY".equals(disksOfCell);
    }
}
