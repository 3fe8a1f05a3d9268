/** Compares an old cell with a young one. */
@NullMarked
package io.lockstep.benchmarks.age;

import org.jspecify.annotations.NullMarked;
