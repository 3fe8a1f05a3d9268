package io.lockstep.gatewayegress.observer;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.history.Replay;
import io.lockstep.events.Cursor;
import io.lockstep.events.stream.Fork;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.EngineHost;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ForkSearchTest {
    private static final StreamStart CURSOR = StreamStart.resume("c1", Cursor.endOf(128), 40);

    /** @param times of entries of 32 bytes; negative for an election */
    private static Optional<Fork> search(StreamStart cursor, @Nullable Fork previous, long... times) {
        final EngineHost host = new Replay(Strategies::create, (_, _, _, _) -> {}, (_, _, _) -> {}).host();
        final ForkSearch search = new ForkSearch(cursor, previous);
        for (int i = 0; i < times.length; i++) {
            search.onEntry(host, 32L * (i + 1), Math.abs(times[i]));
            if (times[i] < 0) {
                search.onNewTerm(32L * (i + 1), -times[i], i, 0);
            }
            search.onApplied(host);
        }
        return search.result().resultNow();
    }

    @Test
    void shouldFindTheLastCommonEntry() {
        assertThat(search(CURSOR, null, -10, 20, -90, 91, 92)).contains(new Fork(64, 20, 90));
        assertThat(search(CURSOR, null, -10, -20, 30, -90)).contains(new Fork(96, 30, 90));
    }

    @Test
    void shouldReturnToThePreviousForkIfANewerBackupIsRestored() {
        final Fork previous = new Fork(32, 10, 35);
        assertThat(search(CURSOR, previous, -10, 20, 30, -90)).contains(new Fork(32, 10, 20));
        assertThat(search(CURSOR, previous, -10, -35, 36, -90)).contains(new Fork(96, 36, 90));
    }

    @Test
    void shouldNotGuess() {
        assertThat(search(CURSOR, null, -10, 20, 30, 40, -90))
                .as("nothing was lost")
                .isEmpty();
        assertThat(search(CURSOR, null, -10, -15, 45, -90))
                .as("the clock was set back")
                .isEmpty();
        assertThat(search(StreamStart.resume("c1", Cursor.endOf(128)), null, -10, 20, -90))
                .as("a cursor without a timestamp")
                .isEmpty();
    }
}
