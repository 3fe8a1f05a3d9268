/** Restarts child processes: those of {@code up}, the bots of a runner, and the Python services of a demo. */
@NullMarked
package io.lockstep.process.supervision;

import org.jspecify.annotations.NullMarked;
