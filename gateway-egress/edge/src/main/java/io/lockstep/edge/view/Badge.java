package io.lockstep.edge.view;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.headline.Headline;

/** The dashboard's PAPER / TESTNET / LIVE badge. */
final class Badge {
    private Badge() {}

    /** @param configuredMode counts only while the log has no record, and only if it is LIVE: no setting may vouch for PAPER */
    static VenueEnvironment of(EngineState state, String configuredMode) {
        final VenueEnvironment recorded = Headline.environment(state);
        return recorded == VenueEnvironment.UNKNOWN && configuredMode.equals("LIVE") ? VenueEnvironment.LIVE : recorded;
    }
}
