package io.lockstep.clusternode.aeron;

import io.aeron.cluster.client.ClusterEvent;
import java.util.List;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Restarts the election of a member whose engine cannot join the leader's stream. If the stream ends after the consensus module has
 * joined it and before the engine has, Aeron makes the engine wait for the stream, and the module for the engine, without a timeout.
 *
 * <p>Both waits call an idle strategy, which ends them with an exception. The engine gives up first, before it acknowledges the join, so
 * both sides still agree on the id of the next acknowledgement.
 */
final class JoinTimeout {
    private final LongSupplier timeoutNs;
    private volatile boolean hasEngineGivenUp;

    JoinTimeout(LongSupplier timeoutNs) {
        this.timeoutNs = timeoutNs;
    }

    IdleStrategy forEngine(IdleStrategy delegate) {
        return new EngineIdle(delegate);
    }

    IdleStrategy forConsensusModule(IdleStrategy delegate) {
        return new ConsensusIdle(delegate);
    }

    /** Aeron uses one idle strategy for all waits, and only the call stack tells them apart. */
    private static boolean isCalledFrom(String... methods) {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.map(StackWalker.StackFrame::getMethodName).toList())
                .containsAll(List.of(methods));
    }

    private final class EngineIdle implements IdleStrategy {
        private final IdleStrategy delegate;
        private long waitStartNs = System.nanoTime();

        EngineIdle(IdleStrategy delegate) {
            this.delegate = delegate;
        }

        @Override
        public void idle(int workCount) {
            delegate.idle(workCount);
        }

        @Override
        public void idle() {
            final long nowNs = System.nanoTime();
            if (nowNs - waitStartNs > timeoutNs.getAsLong()) {
                waitStartNs = nowNs;
                if (isCalledFrom("joinActiveLog", "awaitImage")) {
                    hasEngineGivenUp = true;
                    throw new ClusterEvent("the leader's stream ended before the engine joined it");
                }
            }
            delegate.idle();
        }

        @Override
        public void reset() {
            waitStartNs = System.nanoTime();
            delegate.reset();
        }
    }

    private final class ConsensusIdle implements IdleStrategy {
        private final IdleStrategy delegate;

        ConsensusIdle(IdleStrategy delegate) {
            this.delegate = delegate;
        }

        @Override
        public void idle(int workCount) {
            if (hasEngineGivenUp) {
                hasEngineGivenUp = false;
                if (isCalledFrom("awaitServicesReady")) {
                    throw new ClusterEvent("the engine did not join the leader's stream: retrying");
                }
            }
            delegate.idle(workCount);
        }

        @Override
        public void idle() {
            delegate.idle();
        }

        @Override
        public void reset() {
            delegate.reset();
        }
    }
}
