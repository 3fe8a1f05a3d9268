package io.lockstep.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScenarioRunnerTest {
    @TempDir
    private Path directory;

    @Test
    void shouldCountAFailureAsAViolationOnlyAfterTheStart() throws IOException {
        final ScenarioRunner run = new ScenarioRunner(directory, 1, _ -> {});
        final ScenarioRunner.Script failing = _ -> {
            throw new IOException("no leader");
        };
        assertThatThrownBy(() -> run.execute(failing)).hasMessage("no leader");
        run.started();
        assertThat(run.execute(failing).finish(false)).isOne();
        assertThat(directory.resolve("timeline.jsonl")).content().contains("\"what\":\"violation\"", "no leader");
    }

    @Test
    void shouldReportAndDeleteARunThatPassed() throws IOException {
        final ScenarioRunner run = new ScenarioRunner(directory.resolve("run"), 1, _ -> {});
        run.execute(_ -> run.result(Map.of("kills", 2, "limit", new BigDecimal("3000.00"))));
        assertThat(run.finish(false)).isZero();
        assertThat(run.json()).contains("\"kills\":2", "\"limit\":\"3000.00\"", "\"violations\":[]");
        assertThat(directory).isEmptyDirectory();
    }
}
