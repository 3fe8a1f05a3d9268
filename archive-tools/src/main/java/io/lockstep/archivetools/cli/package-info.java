/** The subcommands of {@code lockstep archive} and their shared options. */
@NullMarked
package io.lockstep.archivetools.cli;

import org.jspecify.annotations.NullMarked;
