/** The connection to a cell that bots and calculation workers share. */
@NullMarked
package io.lockstep.bots.link;

import org.jspecify.annotations.NullMarked;
