package io.lockstep.clusternode.monitoring;

import io.lockstep.statemachine.engine.EngineState;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the status server's thread request a sample from the engine's thread. Without a request, the engine pays one volatile read per duty cycle. */
final class EngineQuery<T> {
    private static final Logger LOG = LoggerFactory.getLogger(EngineQuery.class);

    private final Function<EngineState, T> sampler;
    private volatile @Nullable CountDownLatch request;
    private volatile @Nullable T latest;

    EngineQuery(Function<EngineState, T> sampler) {
        this.sampler = sampler;
    }

    /** A failure costs one sample and must not stop the member. */
    void serve(EngineState state) {
        final CountDownLatch waiting = request;
        if (waiting != null) {
            request = null;
            try {
                latest = sampler.apply(state);
                waiting.countDown();
            } catch (RuntimeException e) {
                LOG.error("cannot sample the state of trading", e);
            }
        }
    }

    /** Returns whether a new sample arrived in time. */
    boolean refresh(Duration timeout) {
        final CountDownLatch sampled = new CountDownLatch(1);
        request = sampled;
        try {
            return sampled.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    Optional<T> latest() {
        return Optional.ofNullable(latest);
    }
}
