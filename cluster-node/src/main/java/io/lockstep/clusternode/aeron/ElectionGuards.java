package io.lockstep.clusternode.aeron;

import io.aeron.Counter;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.process.driver.PacketCheck;
import java.io.File;
import java.io.IOException;
import java.util.Objects;
import java.util.Random;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/** The guards that close gaps in Aeron's leader election. {@code ops/docs/development/aeron.md} describes each sequence. */
public final class ElectionGuards {
    private final ElectionPhase phase = new ElectionPhase();
    private final OldTails oldTails;
    private final ConsensusMessages messages;
    private final JoinTimeout joinTimeout;
    private volatile @Nullable Counter role;
    private @Nullable AdaptiveTimeouts timeouts;

    /** @param clusterDir the member's directory for Raft state */
    public ElectionGuards(File clusterDir, long electionTimeoutNs) throws IOException {
        oldTails = new OldTails(clusterDir);
        messages = new ConsensusMessages(oldTails, new KeptVotes(new VoteFile(clusterDir)), phase);
        joinTimeout = new JoinTimeout(() -> electionTimeoutNs * (timeouts == null ? 1 : timeouts.factor()));
    }

    /** Must see every packet of the member's media driver. */
    public PacketCheck packetCheck() {
        return messages;
    }

    /** Must be applied after the idle strategy is set. */
    public ConsensusModule.Context withTimeouts(ConsensusModule.Context consensus, NodeConfig config) {
        timeouts = new AdaptiveTimeouts(consensus.idleStrategy(), phase, config);
        final IdleStrategy idle = joinTimeout.forConsensusModule(timeouts);
        return consensus.idleStrategySupplier(() -> idle);
    }

    /** For the engine's service container. */
    public IdleStrategy withJoinTimeout(IdleStrategy engineIdle) {
        return joinTimeout.forEngine(engineIdle);
    }

    /** Connects the guards to the counters of the launched consensus module. */
    public void watch(ConsensusModule module) {
        final ConsensusModule.Context consensus = module.context();
        Objects.requireNonNull(timeouts).watch(module);
        oldTails.watch(consensus.leadershipTermIdCounter());
        phase.watch(consensus.electionStateCounter());
        role = consensus.clusterNodeRoleCounter();
    }

    /** False while the member starts, elects or catches up. */
    public boolean isJoined() {
        return phase.get() == ElectionState.CLOSED;
    }

    public boolean isJoinedAs(Cluster.Role wanted) {
        final Counter counter = role;
        return isJoined() && counter != null && !counter.isClosed() && counter.get() == wanted.code();
    }

    /** The source of Aeron's nomination delays. */
    public Random nominationOrder(NodeConfig config) {
        return new NominationOrder(
                messages.stream(),
                config.id(),
                config.members().count(),
                config.electionStatusIntervalNs(),
                config.electionTimeoutNs());
    }

    /** The caller closes the detector. */
    public DeadLeaderDetector startDetector(NodeConfig config) {
        final DeadLeaderDetector detector = new DeadLeaderDetector(
                config.members(), config.id(), messages.stream(), () -> isJoinedAs(Cluster.Role.FOLLOWER));
        detector.start();
        return detector;
    }

    /** Replaces an error that a guard provoked with its cause, and a warning that must stop the member with an error. */
    public static Throwable explain(Throwable error) {
        return AppliedTail.explain(OutdatedLeader.explain(error));
    }
}
