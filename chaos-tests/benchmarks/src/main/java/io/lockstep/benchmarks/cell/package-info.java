/** {@code bench cell} and {@code failover}: tick-to-order latency and failover time of a whole cell. */
@NullMarked
package io.lockstep.benchmarks.cell;

import org.jspecify.annotations.NullMarked;
