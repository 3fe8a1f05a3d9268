/** The root command of {@code ./lockstep}: dispatch to subcommands, help and shell completion. */
@NullMarked
package io.lockstep.cli;

import org.jspecify.annotations.NullMarked;
