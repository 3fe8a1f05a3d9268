package io.lockstep.gatewayingress.feed;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.Venue;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeedFactoryTest {
    /** Nobody would be asked for anything, and nobody would say why. */
    @Test
    void shouldSayThatTheSourceHasNothingOfTheCell() {
        final FeedConfig config = FeedConfig.load(null, List.of("source=okx"));
        final List<InstrumentKey> keys = List.of(new InstrumentKey(0, Venue.BINANCE_SPOT, "BTCUSDT"));
        assertThatThrownBy(() -> FeedFactory.validate(config, keys))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("source okx has none of the cell's instruments")
                .hasMessageContaining("--cell");
    }
}
