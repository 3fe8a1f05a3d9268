/** Checks against the other members, outside the log: empty data directory, different cell, mismatched settings, log gap. */
@NullMarked
package io.lockstep.clusternode.peers;

import org.jspecify.annotations.NullMarked;
