/**
 * Runs a Java {@link io.lockstep.strategyapi.PortfolioStrategy} in the engine. This package converts between the API's natural units and
 * the engine's integers, and is the only place where decisions pass through floating point. It uses only operations whose results the
 * Java specification fixes to the bit.
 */
@NullMarked
package io.lockstep.statemachine.hosting;

import org.jspecify.annotations.NullMarked;
