/** Shared code of the paper venue's OKX and Bybit front ends. */
@NullMarked
package io.lockstep.venue.face;

import org.jspecify.annotations.NullMarked;
