package io.lockstep.events.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PlannedOutagesTest {
    private static final Alert OUTAGE = new Alert(Topic.VENUE_DOWN, "0", Severity.CRITICAL, List.of(), "Down", "");

    /** All times are seconds. The lag is that of the reader of the log. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0        | 1  | 30  | 0  | 11 FIRING WARNING, 40 RESOLVED WARNING
            3        | 1  | 30  | 0  | 11 FIRING WARNING, 40 RESOLVED WARNING
            0        | 1  | 200 | 0  | 11 FIRING WARNING, 121 FIRING CRITICAL, 210 RESOLVED CRITICAL
            0 60 120 | 1  | 200 | 0  | 11 FIRING WARNING, 121 FIRING CRITICAL, 210 RESOLVED CRITICAL
            20       | 1  | 30  | 0  | 11 FIRING CRITICAL, 40 RESOLVED CRITICAL
            20       | 1  | 30  | 20 | 11 FIRING WARNING, 40 RESOLVED WARNING
            0        | 60 | 90  | 0  | 70 FIRING CRITICAL, 100 RESOLVED CRITICAL
            """)
    void shouldExcuseOnlyAShortOutageThatFollowsARestart(String restarts, int from, int to, long lag, String expected) {
        final AlertTracker tracker = new AlertTracker(Duration.ofSeconds(10), MonitorState.startingAt(Instant.EPOCH));

        final List<Notification> sent = new ArrayList<>();
        for (int second = from; second < 300; second++) {
            final long realSecond = second + lag;
            tracker.setPlanned(_ -> Stream.of(restarts.split(" "))
                    .map(Long::valueOf)
                    .filter(start -> start <= realSecond)
                    .map(Instant::ofEpochSecond)
                    .toList());
            tracker.update(Instant.ofEpochSecond(second), second < to ? List.of(OUTAGE) : List.of(), Map.of(), sent);
        }
        assertThat(sent)
                .map(each -> each.time().getEpochSecond() + " " + each.status() + " " + each.severity())
                .containsExactly(expected.split(", "));
    }
}
