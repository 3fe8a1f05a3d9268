/** A cluster member: its commands, its settings, and the wiring of Aeron around the engine. */
@NullMarked
package io.lockstep.clusternode;

import org.jspecify.annotations.NullMarked;
