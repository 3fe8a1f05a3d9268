/** Benchmarks of Python bots and workers. */
@NullMarked
package io.lockstep.benchmarks.python;

import org.jspecify.annotations.NullMarked;
