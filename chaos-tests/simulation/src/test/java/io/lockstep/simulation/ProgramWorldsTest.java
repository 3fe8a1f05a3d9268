package io.lockstep.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(300)
final class ProgramWorldsTest {
    @Test
    void shouldPrintTheWorstResultsOfHedges() {
        final StringWriter out = new StringWriter();

        final int code = SimulateMain.commandLine()
                .setOut(new PrintWriter(out))
                .execute("--hedges", "--seed=1", "--seeds=2", "--json");

        assertThat(out.toString())
                .contains("\"worlds\":2", "longestUnreportedSeconds", "highestFailedHedgeCostUsdt", "\"failures\":[]");
        assertThat(code).isZero();
    }

    @Test
    void shouldReplayAStoredTrace() throws IOException {
        final Trace trace = new Trace(1, Knobs.of(1, true, null, null));

        assertThat(trace.knobs().world().markets().exchanges()).hasSizeGreaterThan(1);
        assertThat(Campaign.run(Trace.parse(trace.json()), null)).isEqualTo(Campaign.run(trace, null));
    }
}
