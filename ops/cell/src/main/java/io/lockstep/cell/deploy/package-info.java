/** The commands that create and operate a deployment. */
@NullMarked
package io.lockstep.cell.deploy;

import org.jspecify.annotations.NullMarked;
