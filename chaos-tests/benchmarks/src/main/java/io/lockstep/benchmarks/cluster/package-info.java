/** {@code bench cluster}, {@code snapshot} and {@code durability}: real members under load. */
@NullMarked
package io.lockstep.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;
