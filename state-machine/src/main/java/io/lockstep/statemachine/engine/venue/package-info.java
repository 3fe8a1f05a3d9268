/** An account's settings, history and holdings at its venue. */
@NullMarked
package io.lockstep.statemachine.engine.venue;

import org.jspecify.annotations.NullMarked;
