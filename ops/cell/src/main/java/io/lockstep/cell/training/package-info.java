/** The training run that creates the JVM's AOT caches. */
@NullMarked
package io.lockstep.cell.training;

import org.jspecify.annotations.NullMarked;
