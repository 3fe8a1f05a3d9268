package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import org.jspecify.annotations.Nullable;

@Doc("Latency of one hop over the latest 1,000 samples. The percentiles are absent without samples")
public record HopLatency(
        String hop,
        @Doc("Samples since the edge started") long count,
        @Nullable Long p50Micros,
        @Nullable Long p99Micros,
        @Nullable Long maxMicros) {}
