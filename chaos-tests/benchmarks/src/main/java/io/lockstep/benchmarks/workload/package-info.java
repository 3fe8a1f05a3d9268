/** Shared synthetic inputs: market data, files, engine setup and a venue that accepts every order. */
@NullMarked
package io.lockstep.benchmarks.workload;

import org.jspecify.annotations.NullMarked;
