/** Copies of a member's data, from files or over the network, and the replacement of a lost member. */
@NullMarked
package io.lockstep.clusternode.backup;

import org.jspecify.annotations.NullMarked;
