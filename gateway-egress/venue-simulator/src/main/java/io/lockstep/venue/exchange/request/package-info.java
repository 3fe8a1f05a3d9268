/** The request pipeline: authentication, parameters, receive window, simulated latency, and outcomes. */
@NullMarked
package io.lockstep.venue.exchange.request;

import org.jspecify.annotations.NullMarked;
