/** {@code ./lockstep up}: runs a machine's processes, under its own supervisor or under systemd. */
@NullMarked
package io.lockstep.cell.deploy.up;

import org.jspecify.annotations.NullMarked;
