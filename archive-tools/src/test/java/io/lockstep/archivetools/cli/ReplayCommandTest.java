package io.lockstep.archivetools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.recorded.RecordedLog;
import io.lockstep.archivetools.why.Moment;
import io.lockstep.archivetools.why.Stepper;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplayCommandTest {
    @TempDir
    private static Path recorded;

    @BeforeAll
    static void record() throws IOException {
        RecordedLog.record(recorded);
    }

    private static Cli replay(String... until) {
        return until.length == 0
                ? Cli.run("replay", "--data-dir", recorded)
                : Cli.run("replay", "--data-dir", recorded, "--until", until[0]);
    }

    @Test
    void shouldStopWhereItIsTold() {
        assertThat(replay().out()).contains("submit SYMBOL3.spot#7").contains("  > order 1/EA-1 PENDING");
        assertThat(replay("report filled").out()).contains("report 1/EA-1").contains("trade 601");
        assertThat(replay("elephants").out()).startsWith("the log ends at position ");
    }

    /** It goes on behind each stop, and misses nothing. */
    @Test
    void shouldGoOnFromWhereItStopped() throws IOException {
        final Stepper stepper = new Stepper(History.open(recorded, null), 0);
        long entries = 0;
        long position = 0;
        for (Moment moment = stepper.next(any -> true); moment != null; moment = stepper.next(any -> true)) {
            assertThat(moment.position()).isGreaterThan(position);
            assertThat(stepper.playhead().position()).isEqualTo(moment.position());
            position = moment.position();
            entries++;
        }
        assertThat(entries)
                .isEqualTo(Cli.run("log", "--data-dir", recorded).lines().stream()
                        .filter(line -> !line.startsWith("               >"))
                        .count());
    }
}
