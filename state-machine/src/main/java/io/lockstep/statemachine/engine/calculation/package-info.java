/** Calculations that portfolio strategies request from external workers. Results enter through the log, as the bits of doubles. */
@NullMarked
package io.lockstep.statemachine.engine.calculation;

import org.jspecify.annotations.NullMarked;
