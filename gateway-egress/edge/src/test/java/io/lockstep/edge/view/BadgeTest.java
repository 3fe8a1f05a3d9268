package io.lockstep.edge.view;

import static io.lockstep.statemachine.engine.outbox.VenueEnvironment.LIVE;
import static io.lockstep.statemachine.engine.outbox.VenueEnvironment.PAPER;
import static io.lockstep.statemachine.engine.outbox.VenueEnvironment.TESTNET;
import static io.lockstep.statemachine.engine.outbox.VenueEnvironment.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import org.junit.jupiter.api.Test;

final class BadgeTest {
    private static VenueEnvironment badge(String configured, VenueEnvironment... accounts) {
        final EngineState state =
                new EngineHost(Strategies::create, (_, _, _, _) -> {}, new HashGuard(-1), (_, _, _) -> {}).state();
        for (int id = 0; id < accounts.length; id++) {
            state.accounts().put(id, new Account(id));
            state.accounts().get(id).restoreEnvironment(accounts[id]);
        }
        return Badge.of(state, configured);
    }

    @Test
    void shouldShowTheMostRealAccountWhateverIsConfigured() {
        assertThat(badge("PAPER", PAPER, LIVE, TESTNET)).isEqualTo(LIVE);
        assertThat(badge("PAPER", TESTNET, PAPER)).isEqualTo(TESTNET);
        assertThat(badge("LIVE", PAPER, UNKNOWN)).isEqualTo(PAPER);
    }

    @Test
    void shouldNotShowPaperWithoutARecord() {
        assertThat(badge("PAPER", UNKNOWN)).isEqualTo(UNKNOWN);
        assertThat(badge("LIVE")).isEqualTo(LIVE);
    }
}
