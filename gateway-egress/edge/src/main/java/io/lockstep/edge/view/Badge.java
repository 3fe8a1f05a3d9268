package io.lockstep.edge.view;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import java.util.Comparator;

/** The dashboard's PAPER / TESTNET / LIVE badge. */
final class Badge {
    private Badge() {}

    /**
     * The most real environment that a gateway has recorded in the log for any account.
     *
     * @param configuredMode counts only while the log has no record, and only if it is LIVE: no setting may vouch for PAPER
     */
    static VenueEnvironment of(EngineState state, String configuredMode) {
        return Section.all(state.accounts()).stream()
                .map(Account::environment)
                .filter(environment -> environment != VenueEnvironment.UNKNOWN)
                .max(Comparator.naturalOrder())
                .orElse(configuredMode.equals("LIVE") ? VenueEnvironment.LIVE : VenueEnvironment.UNKNOWN);
    }
}
