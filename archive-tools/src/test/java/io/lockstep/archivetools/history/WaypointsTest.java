package io.lockstep.archivetools.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.recorded.RecordedLog;
import io.lockstep.archivetools.state.StateView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WaypointsTest {
    private static final Watcher NOBODY = new Watcher() {};

    @TempDir
    private static Path recorded;

    private static long end;

    @BeforeAll
    static void record() throws IOException {
        RecordedLog.record(recorded);
        end = History.open(recorded, null).end();
    }

    private static History history(Waypoints waypoints) throws IOException {
        return new History(recorded.resolve("node-0").resolve("archive"), end, waypoints);
    }

    /** Wherever earlier questions have been, an answer is what it would have been without them. */
    @Test
    void shouldKnowTheSameWithAndWithoutThem() throws IOException {
        final Waypoints dense = new Waypoints(1_000, 1 << 24);
        final Random random = new Random(1);
        for (int question = 0; question < 40; question++) {
            final long position = random.nextLong(end);
            final Playhead expected = history(new Waypoints(Long.MAX_VALUE, 0)).at(position, NOBODY);
            final Playhead actual = history(dense).at(position, NOBODY);
            assertThat(actual.position()).isEqualTo(expected.position());
            assertThat(actual.timeNs()).isEqualTo(expected.timeNs());
            assertThat(actual.leader()).isEqualTo(expected.leader());
            assertThat(StateView.of(actual)).isEqualTo(StateView.of(expected));
        }
    }

    @Test
    void shouldBeginAtTheLatestBeforeAnOrder() throws IOException {
        final Waypoints dense = new Waypoints(1_000, 1 << 24);
        final long passed = history(dense).at(end / 2, NOBODY).position();
        assertThat(history(dense).before(end, NOBODY).position()).isEqualTo(passed);
        for (long orderId = 1; orderId <= 3; orderId++) {
            final Playhead at = history(dense).beforeOrder(orderId, Long.MAX_VALUE, NOBODY);
            assertThat(at.state().orders().nextOrderId()).isLessThanOrEqualTo(orderId);
        }
    }

    @Test
    void shouldForgetTheOldestWhereThereIsNoRoom() throws IOException {
        final Waypoints none = new Waypoints(1_000, 0);
        history(none).at(end / 2, NOBODY);
        assertThat(history(none).before(end, NOBODY).position()).isZero();
    }
}
