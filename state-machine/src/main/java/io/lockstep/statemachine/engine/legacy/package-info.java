/** The exit rules of behaviour levels 1 to 8. They are frozen: old logs must replay to their recorded hashes. */
@NullMarked
package io.lockstep.statemachine.engine.legacy;

import org.jspecify.annotations.NullMarked;
