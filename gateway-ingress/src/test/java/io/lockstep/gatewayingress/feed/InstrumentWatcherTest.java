package io.lockstep.gatewayingress.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Venue;
import io.lockstep.process.RetryDelay;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class InstrumentWatcherTest {
    private static final InstrumentKey BTC = new InstrumentKey(0, Venue.BINANCE_SPOT, "BTCUSDT");
    private static final InstrumentKey SOL = new InstrumentKey(1, Venue.BINANCE_SPOT, "SOLUSDT");
    private static final InstrumentKey TYPO = new InstrumentKey(1, Venue.BINANCE_SPOT, "SOLUSTD");

    private List<InstrumentKey> file = List.of(BTC);
    private int attempts;
    private List<InstrumentKey> unlisted = List.of();
    private final InstrumentWatcher<List<InstrumentKey>> watcher = new InstrumentWatcher<>(
            file,
            this::read,
            keys -> keys.stream().map(InstrumentKey::instrumentId).toList(),
            this::open);

    private List<InstrumentKey> read() {
        if (file.isEmpty()) {
            throw new IllegalArgumentException("syntax error");
        }
        return file;
    }

    private List<InstrumentKey> open(List<InstrumentKey> keys) throws IOException {
        attempts++;
        if (keys.contains(TYPO)) {
            throw new IOException("not listed");
        }
        return keys.stream().filter(key -> !unlisted.contains(key)).toList();
    }

    @Test
    void shouldAddAnInstrumentThatIsListedLaterThanOthers() {
        final InstrumentKey ada = new InstrumentKey(2, Venue.BINANCE_SPOT, "ADAUSDT");
        file = List.of(BTC, SOL, ada);
        unlisted = List.of(ada);
        assertThat(watcher.check()).containsExactly(SOL);

        unlisted = List.of();
        assertThat(watcher.check()).isNull();
        assertThat(watcher.check()).containsExactly(ada);
    }

    @Test
    void shouldOpenOnlyAddedInstrumentsAndSurviveAnInvalidFile() {
        assertThat(watcher.check()).isNull();
        file = List.of();
        assertThat(watcher.check()).isNull();
        file = List.of(BTC, SOL);
        assertThat(watcher.check()).containsExactly(SOL);
        file = List.of(TYPO);
        assertThat(watcher.check()).isNull();
        assertThat(attempts).isOne();
    }

    @Test
    void shouldReopenAGroupWithoutItsReleasedInstrumentsAndAddThemWhenTheyReturn() throws IOException {
        final InstrumentKey ada = new InstrumentKey(2, Venue.BINANCE_SPOT, "ADAUSDT");
        file = List.of(BTC, SOL, ada);
        watcher.check();
        watcher.release(Set.of(1));
        assertThat(watcher.isMostlyReleased(List.of(0, 1, 2))).isFalse();

        watcher.release(Set.of(1, 2));
        assertThat(watcher.isMostlyReleased(List.of(0, 1, 2))).isTrue();
        assertThat(watcher.reopen(List.of(0, 1, 2))).containsExactly(BTC);
        assertThat(watcher.check()).isNull();

        watcher.release(Set.of(1));
        assertThat(watcher.check()).containsExactly(ada);
    }

    @Test
    void shouldRetryAFailureWithBackOffButACorrectionAtOnce() {
        file = List.of(BTC, TYPO);
        for (int i = 0; i <= RetryDelay.MAX_SECONDS; i++) {
            assertThat(watcher.check()).isNull();
        }
        assertThat(attempts).as("after 0, 2, 6, 14 and 30 checks").isEqualTo(5);
        file = List.of(BTC, SOL);
        assertThat(watcher.check()).containsExactly(SOL);
    }
}
