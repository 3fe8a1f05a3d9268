/** Bybit's v5 protocol at the paper venue: spot and linear perpetuals of a unified account. */
@NullMarked
package io.lockstep.venue.bybit;

import org.jspecify.annotations.NullMarked;
