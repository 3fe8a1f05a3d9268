/**
 * The API for trading strategies. Implement {@link io.lockstep.strategyapi.PortfolioStrategy}, and declare what the strategy needs
 * on the {@link io.lockstep.strategyapi.Portfolio} that its constructor receives.
 *
 * <p>Prices are in the quote asset, quantities in the base asset, and money in the settlement asset, all as {@code double}. Ratios
 * are fractions: 0.02 is 2 %. A value that is not known is NaN, so every comparison with it is false.
 */
@NullMarked
package io.lockstep.strategyapi;

import org.jspecify.annotations.NullMarked;
