/** Random programs over the public APIs of portfolios, tick strategies and bots. */
@NullMarked
package io.lockstep.simulation.programs;

import org.jspecify.annotations.NullMarked;
