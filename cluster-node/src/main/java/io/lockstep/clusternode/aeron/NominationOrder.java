package io.lockstep.clusternode.aeron;

import java.util.Random;

/**
 * Chooses how long a member waits before it stands for election. Aeron draws a fraction of half the election timeout, to make split
 * votes rare. After the end of a leader's stream, the members use fixed turns instead, beginning with the next member id. Each further
 * round is random again.
 */
final class NominationOrder extends Random {
    private final LeaderStream stream;
    private final int memberId;
    private final int members;
    private final double turn;
    private long usedInTerm = -1;

    /** A turn lasts two status intervals: one until the previous member has all positions, and one for its vote request. */
    NominationOrder(LeaderStream stream, int memberId, int members, long statusIntervalNs, long electionTimeoutNs) {
        this.stream = stream;
        this.memberId = memberId;
        this.members = members;
        turn = 2.0 * statusIntervalNs / (electionTimeoutNs / 2.0);
    }

    @Override
    public double nextDouble() {
        final LeaderStream.Leader leader = stream.leader();
        final double fraction = Math.floorMod(memberId - leader.id() - 1, members) * turn;
        final boolean hasTurn = stream.hasEnded() && leader.term() > usedInTerm && fraction < 1;
        usedInTerm = leader.term();
        return hasTurn ? fraction : super.nextDouble();
    }
}
