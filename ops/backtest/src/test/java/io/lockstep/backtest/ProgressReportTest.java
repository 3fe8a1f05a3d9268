package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.backtest.data.Playback;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.run.Crowd;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProgressReportTest {
    private static final long NEW_YEAR_NS = TimeUnit.SECONDS.toNanos(1_704_067_200);

    private final StringWriter text = new StringWriter();
    private long seconds;

    private ProgressReport report(ProgressReport.Style style) {
        return new ProgressReport(new PrintWriter(text), style, () -> TimeUnit.SECONDS.toNanos(seconds));
    }

    @Test
    void shouldLogALineEveryFewSeconds() {
        try (ProgressReport report = report(ProgressReport.Style.LOG)) {
            seconds = 4;
            report.onBacktest(NEW_YEAR_NS, 1_000, 0.01);
            seconds = 10;
            report.onBacktest(NEW_YEAR_NS, 2_000, 0.125);
            report.onBacktest(NEW_YEAR_NS, 3_000, 0.2);
            seconds = 20;
            report.onBacktest(NEW_YEAR_NS, 4_000, -1);
            seconds = 30;
            report.onSearch(7.5, 10);
        }

        assertThat(text.toString().lines())
                .containsExactly(
                        "backtest at 2024-01-01 00:00 UTC, 2,000 events, 12%, 1:10 left",
                        "backtest at 2024-01-01 00:00 UTC, 4,000 events",
                        "search: 7 of 10 combinations, 75%, 0:10 left");
    }

    @Test
    void shouldEraseItsLineInATerminal() {
        try (ProgressReport report = report(ProgressReport.Style.TERMINAL)) {
            seconds = 1;
            report.onSearch(1, 2);
        }

        assertThat(text.toString()).matches("\rsearch: 1 of 2 combinations, 50%, 0:01 left +\r +\r");
    }

    @Test
    void shouldFollowAnExplicitChoice() {
        assertThat(ProgressReport.Style.of(false, false)).isEqualTo(ProgressReport.Style.NONE);
        assertThat(ProgressReport.Style.of(true, true)).isNotEqualTo(ProgressReport.Style.NONE);
    }

    @Test
    void shouldMeasureHowMuchOfAFileHasBeenPlayed(@TempDir Path folder) throws IOException {
        final int rows = 100_000;
        final Path file = Files.write(
                folder.resolve("trades.csv"),
                IntStream.range(0, rows)
                        .mapToObj(i -> (1_704_067_200 + i) + ",42000.5,0.25")
                        .toList());

        try (Playback playback =
                Sources.open(List.of(file.toString()), List.of()).play(new Crowd())) {
            for (int row = 1; playback.next(); row++) {
                if (row % 10_000 == 0) {
                    assertThat(playback.progress()).isBetween(1.0 * row / rows - 0.01, 1.0 * row / rows + 0.1);
                }
            }
        }
    }
}
