package io.lockstep.firmrisk.budget;

import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.market.Venue;

/**
 * Names a spot wallet or a derivative position of an account.
 *
 * @param name the asset of a wallet; the symbol of a position
 */
record Holding(int accountId, Venue venue, String name, PositionSide side) {
    boolean isWallet() {
        return VenueRegistry.isSpot(venue);
    }
}
