package io.lockstep.bots.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.edge.bots.BotLogLine;
import io.lockstep.process.RuntimeDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes, with shell scripts as bots. */
final class ChildProcessTest {
    private Path pidFile;
    private BotLog log;

    @BeforeEach
    void create(@TempDir Path directory) {
        pidFile = directory.resolve("pid");
        log = new BotLog(directory.resolve("bot.log"));
    }

    private Child start(String script) {
        return new ChildProcess(() -> new ProcessBuilder("sh", "-c", script), pidFile, log);
    }

    private List<String> lines() {
        return log.after(0, Integer.MAX_VALUE).stream().map(BotLogLine::text).toList();
    }

    private static void await(BooleanSupplier condition) {
        final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(untilNs);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    @Test
    void shouldKeepTheOutputOfAGracefulStop() {
        final Child child =
                start("trap 'printf bye >&2; exit 3' TERM; printf '%01500d\\n' 0; while :; do sleep 0.05; done");
        await(() -> lines().size() == 2);
        child.terminate();
        await(() -> child.exit() != null && lines().size() == 3);
        assertThat(child.exit()).isEqualTo("exit code 3");
        assertThat(lines()).containsExactly("0".repeat(1_000), "0".repeat(500), "bye");
    }

    @Test
    void shouldKillAnOrphanButNoOtherProcessWithItsNumber() throws IOException {
        final Child child = start("echo $$; exec sleep 600");
        await(() -> !lines().isEmpty());
        final String recorded = Files.readString(pidFile);
        ChildProcess.killOrphan(Files.writeString(pidFile, lines().getFirst() + " 1"));
        assertThat(ProcessHandle.of(Long.parseLong(lines().getFirst()))).isPresent();
        ChildProcess.killOrphan(Files.writeString(pidFile.resolveSibling("other"), recorded));
        await(() -> child.exit() != null);
        assertThat(child.exit()).isEqualTo("ended by signal 9");
    }

    @Test
    void shouldNameOnlyTheErrorOfThisRun() {
        final Child failed =
                start("echo 'lockstep bot run: bot.py:3: NameError'; echo '  bot.py:3, in on_bar'; exit 1");
        await(() -> failed.exit() != null);
        assertThat(failed.exit()).isEqualTo("exit code 1: bot.py:3: NameError");
        final Child silent = start("exit 4");
        await(() -> silent.exit() != null);
        assertThat(silent.exit()).isEqualTo("exit code 4");
    }

    @Test
    void shouldReportAFailedPreparation() {
        final Child child = new ChildProcess(
                () -> {
                    throw new IOException("cannot download version 1");
                },
                pidFile,
                log);
        await(() -> child.exit() != null);
        assertThat(child.exit()).isEqualTo("cannot download version 1");
    }

    @Test
    void shouldKeepKeysAwayFromBots() {
        final Map<String, String> own =
                Map.of("PATH", "/bin", "VENUE_KEY", "k", "VAULT_TOKEN", "t", "LOCKSTEP_API_KEY", "a", "MINE", "1");
        assertThat(KeyIsolation.environment(own, List.of("MINE"))).containsOnlyKeys("PATH", "MINE");
        try (RuntimeDirectory gateway = new RuntimeDirectory("gateway-9")) {
            assertThatThrownBy(() ->
                            KeyIsolation.requireNoGateway(List.of(gateway.path().getParent())))
                    .hasMessageContaining("could read its venue keys");
        }
    }
}
