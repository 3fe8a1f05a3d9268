package io.lockstep.archivetools.why;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.why.Story.Hop;
import io.lockstep.archivetools.why.Story.Step;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StoryTextTest {
    private static final int ATTEMPTS = 200;

    @Test
    void shouldKeepTheUnusualAttemptsInTheMiddleOfALongTimeline() {
        assertThat(timeline(false))
                .hasSize(110)
                .containsSubsequence(
                        "place EA-1",
                        "attempt EA-25 WORKING",
                        "… 68 more steps: --long shows them",
                        "place EA-60",
                        "attempt EA-60 IN_DOUBT",
                        "… 78 more steps: --long shows them",
                        "attempt EA-100 REJECTED",
                        "… 78 more steps: --long shows them",
                        "attempt EA-140 WORKING",
                        "… 70 more steps: --long shows them",
                        "place EA-176",
                        "attempt EA-200 WORKING");
    }

    @Test
    void shouldOmitNoStepWithTheOptionLong() {
        assertThat(timeline(true)).hasSize(2 * ATTEMPTS).noneMatch(line -> line.contains("more steps"));
    }

    /** The texts of the steps of an order whose attempt 60 was in doubt, 100 was rejected, and 140 was the slowest. */
    private static List<String> timeline(boolean isLong) {
        final List<Step> steps = new ArrayList<>();
        final List<Hop> hops = new ArrayList<>();
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            final String state = switch (attempt) {
                case 60 -> "IN_DOUBT";
                case 100 -> "REJECTED";
                default -> "WORKING";
            };
            steps.add(new Step(attempt, "log", attempt, attempt, "place EA-" + attempt));
            steps.add(new Step(attempt, "log", attempt, attempt, "attempt EA-" + attempt + " " + state));
            hops.add(new Hop(attempt, "venue", 0, attempt == 140 ? 1_000 : 10));
        }
        final Story story = new Story(
                1,
                "order 1",
                "BTCUSDT.spot#0",
                null,
                "maker",
                "WORKING",
                null,
                0,
                null,
                null,
                List.of(),
                List.of(),
                List.of(),
                steps,
                hops,
                List.of());
        final List<String> lines = new ArrayList<>();
        new StoryText(lines::add, isLong).write(story);
        return lines.stream()
                .skip(lines.indexOf("timeline") + 1L)
                .map(line -> line.substring(line.lastIndexOf("  ")).strip())
                .toList();
    }
}
