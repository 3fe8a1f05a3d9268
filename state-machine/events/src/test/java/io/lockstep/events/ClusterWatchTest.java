package io.lockstep.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.lockstep.events.alerts.ClusterWatch;
import io.lockstep.events.alerts.Notification;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClusterWatchTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static Instant at(long second) {
        return Instant.ofEpochSecond(1_000 + second);
    }

    @Test
    void shouldFireOnceWhileTheLogStandsStillAndResolveWithANewEntry() {
        final ClusterWatch watch = new ClusterWatch(TIMEOUT, null);
        final List<Notification> all = new ArrayList<>();
        for (int second = 0; second < 100; second++) {
            final int lastEntry = second < 60 ? Math.min(second, 10) : second;
            all.addAll(watch.check(at(second), lastEntry, at(lastEntry)));
        }

        assertThat(all)
                .extracting(Notification::status, Notification::time)
                .containsExactly(
                        tuple(Notification.Status.FIRING, at(25)), tuple(Notification.Status.RESOLVED, at(60)));
        assertThat(all.getLast().text()).isEqualTo("It lasted 50 s.");
    }

    @Test
    void shouldNotResolveByReplayingOldEntriesAfterARestart() {
        final ClusterWatch watch = new ClusterWatch(TIMEOUT, at(25));
        for (int second = 30; second < 60; second++) {
            assertThat(watch.check(at(second), Math.min(second, 35), at(10))).isEmpty();
        }
        assertThat(watch.check(at(60), 36, at(60))).hasSize(1);
    }

    @Test
    void shouldNotBlameTheClusterForItsOwnSuspension() {
        final ClusterWatch watch = new ClusterWatch(TIMEOUT, null);
        assertThat(watch.check(at(0), 1, at(0))).isEmpty();
        assertThat(watch.check(at(600), 1, at(0))).isEmpty();
    }
}
