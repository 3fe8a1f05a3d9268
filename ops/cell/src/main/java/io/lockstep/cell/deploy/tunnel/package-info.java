/** The WireGuard tunnel between a cell's machines. */
@NullMarked
package io.lockstep.cell.deploy.tunnel;

import org.jspecify.annotations.NullMarked;
