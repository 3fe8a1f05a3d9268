package io.lockstep.clusternode.aeron;

import io.aeron.cluster.ConsensusModule;
import io.lockstep.process.driver.PacketCheck;
import java.io.File;
import java.io.IOException;

/** The guards that close gaps in Aeron's leader election. {@code ops/docs/aeron.md} describes each sequence. */
public final class ElectionGuards {
    private final ElectionPhase phase = new ElectionPhase();
    private final OldTails oldTails;
    private final ConsensusMessages messages;

    /** @param clusterDir the member's directory for Raft state */
    public ElectionGuards(File clusterDir) throws IOException {
        oldTails = new OldTails(clusterDir);
        messages = new ConsensusMessages(oldTails, new KeptVotes(new VoteFile(clusterDir)), phase);
    }

    /** Must see every packet of the member's media driver. */
    public PacketCheck packetCheck() {
        return messages;
    }

    /** Connects the guards to the counters of the launched consensus module. */
    public void watch(ConsensusModule.Context consensus) {
        oldTails.watch(consensus.leadershipTermIdCounter());
        phase.watch(consensus.electionStateCounter());
    }

    /** Replaces an error that a guard provoked with its cause. Other errors are returned unchanged. */
    public static Throwable explain(Throwable error) {
        return OutdatedLeader.explain(error);
    }
}
