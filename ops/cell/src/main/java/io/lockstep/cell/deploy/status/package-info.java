/** {@code ./lockstep status}, and the client of the processes' status ports. */
@NullMarked
package io.lockstep.cell.deploy.status;

import org.jspecify.annotations.NullMarked;
