/** Latency of the edge's WebSocket stream with many clients. */
@NullMarked
package io.lockstep.benchmarks.stream;

import org.jspecify.annotations.NullMarked;
