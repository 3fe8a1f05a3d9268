/** Drives an engine without a cluster, for tests, simulations and benchmarks. */
@NullMarked
package io.lockstep.testkit;

import org.jspecify.annotations.NullMarked;
