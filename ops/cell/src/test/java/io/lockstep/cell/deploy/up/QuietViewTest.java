package io.lockstep.cell.deploy.up;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class QuietViewTest {
    private static final String INFO = "2030-01-31T12:00:00.000 INFO  ";

    private static List<String> shown(boolean hasEdge, String... lines) {
        final List<String> shown = new ArrayList<>();
        final QuietView view = new QuietView(hasEdge, line -> shown.add(line.replaceFirst("^\\d\\d:\\d\\d:00 ", "")));
        List.of(lines).forEach(line -> view.accept("p", line));
        return shown;
    }

    @Test
    void shouldShowOnlyFillsAndProblems() {
        final String botsFill = INFO + "Runner - dips: fill of order 1: BUY";
        assertThat(shown(
                        true,
                        "started, pid 5",
                        INFO + "Member - member 0 runs",
                        botsFill,
                        INFO + "FillLog - dips: filled BUY",
                        "{\"time\":\"2030-01-31T12:00:00Z\",\"level\":\"WARN\",\"logger\":\"a.B\",\"message\":\"halted\"}",
                        "exited with code 3",
                        "one-time sign-in link for carol: x"))
                .containsExactly(
                        "dips: filled BUY",
                        "WARN p: halted",
                        "p: exited with code 3",
                        "p: one-time sign-in link for carol: x");
        assertThat(shown(false, botsFill)).hasSize(1);
    }

    @Test
    void shouldShowTracebacksButNoOtherOutputOfABot() {
        final List<String> lines = List.of(
                "a: hidden",
                "a: lockstep bot run: a.py:3: ValueError: first",
                "b: hidden",
                "a: second",
                "a:   a.py:3, in on_bar",
                "a: running as strategy 100",
                "a: hidden",
                "a: Traceback (most recent call last):",
                "a:   File",
                "a: KeyError",
                "a: hidden");
        assertThat(shown(
                        true,
                        lines.stream().map(line -> INFO + "Runner - " + line).toArray(String[]::new)))
                .hasSize(7)
                .noneMatch(line -> line.contains("hidden"));
    }

    @Test
    void shouldParseAnyDamagedLine() {
        final Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            final char[] line =
                    (i % 2 == 0 ? INFO + "Runner - a: b" : "{\"time\":\"2030-01-31T12:00:00Z\"}").toCharArray();
            line[random.nextInt(line.length)] = (char) random.nextInt(128);
            assertThat(new String(line))
                    .endsWith(LogLine.parse(new String(line)).message());
        }
    }
}
