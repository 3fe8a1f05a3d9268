package io.lockstep.gatewayegress.venue.okx;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each change of the mode that orders use is announced, so that the gateway reads the margin terms again. */
final class MarginModesTest {
    private static final String SYMBOL = "BTC-USDT-SWAP";

    private final List<String> changed = new ArrayList<>();
    private final MarginModes modes = new MarginModes(changed::add);

    /** The engine repeats the mode with each renewal while the reported mode differs. */
    @Test
    void shouldAnnounceASelectedModeOnce() {
        modes.use(SYMBOL, false);
        assertThat(changed).isEmpty();

        modes.use(SYMBOL, true);
        modes.use(SYMBOL, true);
        assertThat(changed).containsExactly(SYMBOL);

        modes.use(SYMBOL, false);
        assertThat(changed).containsExactly(SYMBOL, SYMBOL);
    }

    @Test
    void shouldAnnounceNothingWhileAPositionKeepsTheOtherMode() {
        modes.onFill(SYMBOL, "cross");
        modes.use(SYMBOL, true);

        assertThat(modes.isIsolated(SYMBOL)).isFalse();
        assertThat(changed).isEmpty();
    }
}
