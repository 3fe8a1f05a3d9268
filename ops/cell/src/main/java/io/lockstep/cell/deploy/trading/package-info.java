/** The section {@code trading}: strategies by file and pairs by name, and the cell that is derived from them. */
@NullMarked
package io.lockstep.cell.deploy.trading;

import org.jspecify.annotations.NullMarked;
