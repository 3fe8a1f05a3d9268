/** What the paper venue's front ends for other exchanges share. */
@NullMarked
package io.lockstep.venue.face;

import org.jspecify.annotations.NullMarked;
