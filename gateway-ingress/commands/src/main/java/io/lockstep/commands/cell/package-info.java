/** The facts about a cell that commands are validated against. */
@NullMarked
package io.lockstep.commands.cell;

import org.jspecify.annotations.NullMarked;
