/** Shared by all layers: decimals, time, limits, JSON and error codes. */
@NullMarked
package io.lockstep.venue.exchange.common;

import org.jspecify.annotations.NullMarked;
