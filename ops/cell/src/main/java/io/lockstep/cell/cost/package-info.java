/** {@code ./lockstep cost}: what a profile of ops/terraform costs on AWS. */
@NullMarked
package io.lockstep.cell.cost;

import org.jspecify.annotations.NullMarked;
