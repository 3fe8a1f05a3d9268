/** {@code ./lockstep doctor}: checks of a machine and of the running cell. */
@NullMarked
package io.lockstep.cell.deploy.doctor;

import org.jspecify.annotations.NullMarked;
