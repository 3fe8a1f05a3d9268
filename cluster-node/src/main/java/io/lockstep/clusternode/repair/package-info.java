/** Finds damage in a member's files, at its start and while it runs, and repairs it from the other members. */
@NullMarked
package io.lockstep.clusternode.repair;

import org.jspecify.annotations.NullMarked;
