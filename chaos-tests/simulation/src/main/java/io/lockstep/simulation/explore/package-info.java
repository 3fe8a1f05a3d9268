/** Runs every short sequence of trading actions on the real engine, and judges it by the manual's rules for positions and stops. */
@NullMarked
package io.lockstep.simulation.explore;

import org.jspecify.annotations.NullMarked;
