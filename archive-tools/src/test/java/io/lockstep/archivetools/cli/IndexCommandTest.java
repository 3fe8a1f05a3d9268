package io.lockstep.archivetools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.recorded.ScriptedCell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A span has at least 8 MB, so longer logs are left to ReplayIndexTest and {@code bench replay}. */
final class IndexCommandTest {
    @TempDir
    private Path data;

    @BeforeEach
    void record() throws IOException {
        new ScriptedCell(data, Instant.parse("2026-01-01T00:00:00Z")).save();
    }

    @Test
    void shouldExplainWhyAShortLogIsNotIndexed() {
        final Cli text = Cli.run("index", "--data-dir", data);
        assertThat(text.exitCode()).isZero();
        assertThat(text.out()).contains("nothing was indexed", "32 MB");
        assertThat(Cli.run("index", "--json", "--from", "-1h", "--data-dir", data)
                        .out())
                .startsWith("{\"from\":0,\"to\":0,\"spans\":0,\"added\":0,\"skippedBytes\":0,\"directory\":");
    }

    @Test
    void shouldRejectAStartBeyondTheLog() {
        final Cli result = Cli.run("index", "--from", "99999999", "--data-dir", data);
        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).contains("position 99999999 is not committed");
    }

    @Test
    void shouldNotFollowADirectoryWithoutALog() {
        final Cli result = Cli.run("index", "--follow", "--data-dir", data.resolve("missing"));
        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).contains("missing");
    }
}
