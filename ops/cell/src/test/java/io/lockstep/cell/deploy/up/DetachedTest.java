package io.lockstep.cell.deploy.up;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DetachedTest {
    @Test
    void shouldIgnoreTheTerminalsSignalsButNotTheSupervisorsWithoutSetsid() throws Exception {
        final String script = "kill -INT $$; kill -HUP $$; kill -TERM $$";
        final Process child = new ProcessBuilder(Detached.command(List.of("/bin/sh", "-c", script), false)).start();

        assertThat(child.waitFor(Duration.ofMinutes(1))).isTrue();
        assertThat(child.exitValue()).isEqualTo(128 + 15);
    }
}
