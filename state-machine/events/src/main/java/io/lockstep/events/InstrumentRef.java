package io.lockstep.events;

import io.lockstep.statemachine.engine.market.Venue;

/**
 * An instrument, by id and name.
 *
 * @param name symbol and venue, such as {@code BTCUSDT.spot}
 * @param settleAsset the asset of PnL, cost and funding
 */
public record InstrumentRef(
        int id, String name, String symbol, Venue venue, String baseAsset, String quoteAsset, String settleAsset) {}
