/** Who owns each position, and whether its stop can work. */
@NullMarked
package io.lockstep.statemachine.engine.protection;

import org.jspecify.annotations.NullMarked;
