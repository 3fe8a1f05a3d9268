/** Plugins that run PIT on a sample of the mutants. Only {@code ./lockstep test --long mutation} compiles them. */
@NullMarked
package io.lockstep.mutation;

import org.jspecify.annotations.NullMarked;
