/** {@code bench engine}: throughput and snapshots of one engine on one thread. */
@NullMarked
package io.lockstep.benchmarks.engine;

import org.jspecify.annotations.NullMarked;
