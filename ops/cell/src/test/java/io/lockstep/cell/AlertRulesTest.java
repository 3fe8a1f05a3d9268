package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AlertRulesTest {
    private static final Path RULES = Path.of("../prometheus");

    @Test
    void shouldPassTheirUnitTests(@TempDir Path directory) throws IOException, InterruptedException {
        final Promtool.Result result = Promtool.run(
                directory, "", "test", "rules", RULES.resolve("alerts-test.yml").toString());

        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    /** {@link MonitoringTest} checks that the documented metrics exist. */
    @Test
    void shouldUseOnlyDocumentedMetrics() throws IOException {
        final String manual = Files.readString(Path.of("../docs/monitoring.md"));

        assertThat(Pattern.compile("lockstep_\\w+")
                        .matcher(Files.readString(RULES.resolve("alerts.yml")))
                        .results()
                        .map(MatchResult::group))
                .isNotEmpty()
                .allMatch(name -> manual.contains("| `" + name + "` |"));
    }
}
