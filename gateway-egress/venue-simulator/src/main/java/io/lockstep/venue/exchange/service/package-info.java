/** The request pipeline, its outcomes, and account and history queries. */
@NullMarked
package io.lockstep.venue.exchange.service;

import org.jspecify.annotations.NullMarked;
