/** The cell's share of the firm's limits, which the firm's risk service grants for a few seconds at a time. */
@NullMarked
package io.lockstep.statemachine.engine.budget;

import org.jspecify.annotations.NullMarked;
