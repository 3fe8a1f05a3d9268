package io.lockstep.clusternode.monitoring;

import io.lockstep.statemachine.engine.EngineState;
import io.prometheus.client.Collector;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands {@link EngineSample}s from the engine's thread to a scrape. Only the engine's thread may read the engine's state, so a scrape
 * requests a sample and waits for it. Without a scrape the engine pays one volatile read per duty cycle.
 */
public final class TradingMetrics extends Collector {
    private static final Logger LOG = LoggerFactory.getLogger(TradingMetrics.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Duration timeout;
    private volatile @Nullable CountDownLatch request;
    private volatile List<MetricFamilySamples> latest = List.of();

    public TradingMetrics() {
        this(TIMEOUT);
    }

    TradingMetrics(Duration timeout) {
        this.timeout = timeout;
    }

    /** On the engine's thread, between two inputs. A failure costs one sample and must not stop the member. */
    public void serve(EngineState state) {
        final CountDownLatch waiting = request;
        if (waiting != null) {
            request = null;
            try {
                latest = EngineSample.of(state);
            } catch (RuntimeException e) {
                LOG.error("cannot sample the trading metrics", e);
            }
            waiting.countDown();
        }
    }

    /** After a timeout it returns the previous sample, whose age shows in {@code lockstep_log_time_seconds}. */
    @Override
    public List<MetricFamilySamples> collect() {
        final CountDownLatch sampled = new CountDownLatch(1);
        request = sampled;
        try {
            if (!sampled.await(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                LOG.debug("the engine is busy: serving the previous trading metrics");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return latest;
    }
}
