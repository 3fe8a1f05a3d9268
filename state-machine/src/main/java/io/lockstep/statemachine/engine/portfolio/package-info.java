/**
 * Portfolio strategies, in integers and independent of the language that a strategy is written in: own positions, bars, targets and
 * exits, and the {@link io.lockstep.statemachine.engine.portfolio.Rebalancer} that turns targets and exits into orders.
 */
@NullMarked
package io.lockstep.statemachine.engine.portfolio;

import org.jspecify.annotations.NullMarked;
