/** The commands that manage supervised bots through the edge's API. */
@NullMarked
package io.lockstep.bots.supervisor;

import org.jspecify.annotations.NullMarked;
