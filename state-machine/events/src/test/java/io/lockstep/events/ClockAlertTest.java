package io.lockstep.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.events.alerts.AlertMonitor;
import io.lockstep.events.alerts.MonitorState;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Thresholds;
import io.lockstep.events.alerts.Topic;
import io.lockstep.events.stream.StreamStart;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ClockAlertTest {
    @Test
    void shouldWarnUntilTheRealTimeHasCaughtUp() {
        final ScriptedLog log = new ScriptedLog();
        log.elapse(Duration.ofMinutes(1));
        log.elapse(Duration.ofMinutes(-1));
        for (int i = 0; i < 130; i++) {
            log.elapse(Duration.ofSeconds(1));
        }
        final List<Notification> all = new ArrayList<>();
        final MonitorState start = MonitorState.startingAt(Instant.EPOCH);

        log.replay(
                new AlertMonitor(Thresholds.DEFAULT, start, Set::of, (found, _) -> all.addAll(found)),
                StreamStart.BEGINNING,
                0);

        assertThat(all)
                .filteredOn(each -> each.topic() == Topic.CLOCK)
                .extracting(Notification::status)
                .containsExactly(Notification.Status.FIRING, Notification.Status.RESOLVED);
    }
}
