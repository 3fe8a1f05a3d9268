package io.lockstep.gatewayingress.feed.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.process.net.Failure;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How often an exchange is connected to that does not let us in. */
final class PacesTest {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private static Pauses pauses(int connections) {
        return new Pauses(new SplittableRandom(1), connections);
    }

    private static Failure failure(int status, long retryAfterSeconds) {
        return new Failure(status, retryAfterSeconds, "", false);
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 5", "503, 1, 5", "0, 2, 10", "0, 20, 60", "429, 1, 60", "403, 1, 60", "451, 1, 60"})
    void shouldPauseLongerAndLonger(int status, int connections, long longestSeconds) {
        final Pauses pauses = pauses(connections);
        long mostNs = SECOND_NS / 4;
        for (int i = 0; i < 20; i++) {
            assertThat(pauses.next(failure(status, -1))).isBetween(mostNs / 2, mostNs);
            mostNs = Math.min(2 * mostNs, longestSeconds * SECOND_NS);
        }
        pauses.reset();
        assertThat(pauses.next(null)).isLessThanOrEqualTo(SECOND_NS / 4);
    }

    @Test
    void shouldHonourRetryAfter() {
        assertThat(pauses(1).next(failure(503, 90))).isEqualTo(90 * SECOND_NS);
    }

    /** Binance's pace is the tightest. Once it is used up, no attempt follows until the oldest is five minutes old. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldNotUseUpThePaceInALongOutage(int connections) {
        final ConnectPace pace = new ConnectPace(100 / connections, 300 * SECOND_NS);
        final Pauses pauses = pauses(connections);
        for (long nowNs = 0; nowNs < 3_600 * SECOND_NS; nowNs += pauses.next(null)) {
            assertThat(pace.ask(nowNs)).isTrue();
        }
    }

    @Test
    void shouldConnectNoMoreOftenThanAllowed() {
        final ConnectPace pace = new ConnectPace(3, SECOND_NS);
        int connects = 0;
        for (long nowNs = 0; nowNs < 10 * SECOND_NS; nowNs += SECOND_NS / 100) {
            connects += pace.ask(nowNs) ? 1 : 0;
        }
        assertThat(connects).isEqualTo(30);
    }

    @Test
    void shouldNotBeKeptOutByAClockThatIsSetBack() {
        final ConnectPace pace = new ConnectPace(1, SECOND_NS);
        assertThat(pace.ask(3_600 * SECOND_NS)).isTrue();
        assertThat(pace.ask(SECOND_NS)).isTrue();
        assertThat(pace.ask(SECOND_NS + 1)).isFalse();
    }
}
