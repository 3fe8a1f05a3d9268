/** Sends the users' commands to the cell. */
@NullMarked
package io.lockstep.edge.desk;

import org.jspecify.annotations.NullMarked;
