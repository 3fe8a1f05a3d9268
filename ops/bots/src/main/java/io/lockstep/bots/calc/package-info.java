/** The process that answers the calculation requests of a running cell. */
@NullMarked
package io.lockstep.bots.calc;

import org.jspecify.annotations.NullMarked;
