/** The order session of a unified account at Bybit, with its v5 API. */
@NullMarked
package io.lockstep.gatewayegress.venue.bybit;

import org.jspecify.annotations.NullMarked;
