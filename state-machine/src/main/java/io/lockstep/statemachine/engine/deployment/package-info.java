/** The desired state of supervised bots: which version of each should run on which runner. */
@NullMarked
package io.lockstep.statemachine.engine.deployment;

import org.jspecify.annotations.NullMarked;
