/** Requests: operations, parameters, authentication, receive window and simulated latency. */
@NullMarked
package io.lockstep.venue.exchange.request;

import org.jspecify.annotations.NullMarked;
