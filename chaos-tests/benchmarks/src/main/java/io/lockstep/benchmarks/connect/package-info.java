/** Catch-up rate and latency of the Kafka and PostgreSQL connectors. */
@NullMarked
package io.lockstep.benchmarks.connect;

import org.jspecify.annotations.NullMarked;
