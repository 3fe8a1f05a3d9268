/** Members exchange a profile outside the log, to detect an empty data directory, a different cell, and mismatched settings. */
@NullMarked
package io.lockstep.clusternode.peers;

import org.jspecify.annotations.NullMarked;
