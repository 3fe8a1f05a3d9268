package io.lockstep.clusternode.monitoring;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.headline.TradingStatus;
import io.prometheus.client.Collector;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The engine's state for the status port, as metrics and as a {@link TradingStatus}. */
public final class TradingMetrics extends Collector {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Duration timeout;
    private final EngineQuery<List<MetricFamilySamples>> metrics = new EngineQuery<>(EngineSample::of);
    private final EngineQuery<TradingStatus> status = new EngineQuery<>(TradingStatus::of);

    public TradingMetrics() {
        this(TIMEOUT);
    }

    TradingMetrics(Duration timeout) {
        this.timeout = timeout;
    }

    /** On the engine's thread, between two inputs. */
    public void serve(EngineState state) {
        metrics.serve(state);
        status.serve(state);
    }

    /** Empty if the engine is busy: the previous status can be of any age. */
    public Optional<TradingStatus> status() {
        return status.refresh(timeout.multipliedBy(2)) ? status.latest() : Optional.empty();
    }

    /** After a timeout it returns the previous sample, whose age shows in {@code lockstep_log_time_seconds}. */
    @Override
    public List<MetricFamilySamples> collect() {
        metrics.refresh(timeout);
        return metrics.latest().orElse(List.of());
    }
}
