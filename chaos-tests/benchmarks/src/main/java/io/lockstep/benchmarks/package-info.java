/** {@code ./lockstep bench}: measures speed and memory. Correctness is tested elsewhere. */
@NullMarked
package io.lockstep.benchmarks;

import org.jspecify.annotations.NullMarked;
