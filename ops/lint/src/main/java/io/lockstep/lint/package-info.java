/** Static analysis of the Java sources, for {@code ./lockstep test}. */
@NullMarked
package io.lockstep.lint;

import org.jspecify.annotations.NullMarked;
