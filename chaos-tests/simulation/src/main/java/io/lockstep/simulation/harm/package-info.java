/** Judges harm to the user from the world's true prices, the venues' ledgers, the owners' requests and the alerts. */
@NullMarked
package io.lockstep.simulation.harm;

import org.jspecify.annotations.NullMarked;
