package io.lockstep.clusternode.aeron;

import io.aeron.cluster.ConsensusModule;
import io.lockstep.clusternode.NodeConfig;
import java.lang.reflect.Field;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lengthens the election and heartbeat timeouts while a member or its peers are slow. A ballot needs three fsyncs, and a join several
 * round trips; with fixed timeouts, each would start again forever. Timeouts affect only when Raft acts, not what it decides.
 *
 * <p>It wraps the consensus module's idle strategy, and so runs on that thread before each check of a timeout.
 */
final class AdaptiveTimeouts implements IdleStrategy {
    private static final Logger LOG = LoggerFactory.getLogger(AdaptiveTimeouts.class);

    private final IdleStrategy delegate;
    private final ElectionPhase phase;
    private final NodeConfig config;
    private final TimeoutFactor factor;
    private volatile @Nullable ConsensusModule module;
    private volatile int applied = 1;

    AdaptiveTimeouts(IdleStrategy delegate, ElectionPhase phase, NodeConfig config) {
        this.delegate = delegate;
        this.phase = phase;
        this.config = config;
        factor = new TimeoutFactor(config.electionTimeoutNs(), config.maxTimeoutFactor());
    }

    void watch(ConsensusModule launched) {
        module = launched;
    }

    int factor() {
        return applied;
    }

    @Override
    public void idle(int workCount) {
        delegate.idle(workCount);
        adapt();
    }

    @Override
    public void idle() {
        delegate.idle();
        adapt();
    }

    @Override
    public void reset() {
        delegate.reset();
    }

    private void adapt() {
        final int wanted = factor.update(System.nanoTime(), phase.get());
        final ConsensusModule launched = module;
        if (wanted != applied && launched != null) {
            LOG.info(
                    "election and heartbeat timeouts are now {} times their settings{}",
                    wanted,
                    wanted > applied ? ": this member was delayed, or an election failed" : "");
            applied = wanted;
            apply(launched);
        }
    }

    /** Elections read the context, but the agent keeps a private copy of the heartbeat timeout. */
    private void apply(ConsensusModule launched) {
        final long heartbeatNs = applied * config.leaderHeartbeatTimeoutNs();
        launched.context()
                .electionTimeoutNs(applied * config.electionTimeoutNs())
                .leaderHeartbeatTimeoutNs(heartbeatNs);
        try {
            final Object agent = field(launched, "conductor").get(launched);
            field(agent, "leaderHeartbeatTimeoutNs").setLong(agent, heartbeatNs);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot set Aeron's heartbeat timeout: see ops/docs/development/aeron.md", e);
        }
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
