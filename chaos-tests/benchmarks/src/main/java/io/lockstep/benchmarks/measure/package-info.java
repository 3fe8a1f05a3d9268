/** Shared by all benchmarks: options, resource usage and the output of results. */
@NullMarked
package io.lockstep.benchmarks.measure;

import org.jspecify.annotations.NullMarked;
