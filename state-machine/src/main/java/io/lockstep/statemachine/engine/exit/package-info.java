/** Today's rules for owners, exits and backstops. Comments cite them by their numbers in the manual's page on stops. */
@NullMarked
package io.lockstep.statemachine.engine.exit;

import org.jspecify.annotations.NullMarked;
