/** {@code bench gateway} and {@code venue}: the order gateway and the paper venue. */
@NullMarked
package io.lockstep.benchmarks.venue;

import org.jspecify.annotations.NullMarked;
