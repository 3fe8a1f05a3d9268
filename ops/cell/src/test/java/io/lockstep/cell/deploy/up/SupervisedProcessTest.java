package io.lockstep.cell.deploy.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.process.supervision.LogFile;
import io.lockstep.process.supervision.PidFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SupervisedProcessTest {
    @TempDir
    private Path directory;

    private final List<String> lines = new ArrayList<>();

    private SupervisedProcess supervise(String script) throws IOException {
        return new SupervisedProcess(
                new ProcessBuilder("sh", "-c", script),
                new PidFile(directory.resolve("pid")),
                new LogFile(directory.resolve("log"), 1 << 20),
                lines::add,
                lines::add);
    }

    /** Each poll advances the supervisor's clock by 10 ms. */
    private void pollUntil(SupervisedProcess process, String text) {
        final long startNs = System.nanoTime();
        for (long i = 0; lines.stream().noneMatch(line -> line.contains(text)); i++) {
            assertThat(Duration.ofNanos(System.nanoTime() - startNs))
                    .as("%s", lines)
                    .isLessThan(Duration.ofMinutes(1));
            process.poll(startNs + TimeUnit.MILLISECONDS.toNanos(10 * i));
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    @Test
    void shouldRestartWithBackOff() throws IOException {
        pollUntil(supervise("echo broken; exit 3"), "restarts in 2 s");

        assertThat(lines).containsSubsequence("broken", "exited with code 3, and restarts in 1 s", "broken");
    }

    @Test
    void shouldNotRestartWithInvalidSettings() throws IOException {
        final SupervisedProcess process = supervise("exit 2");
        pollUntil(process, "is not restarted");

        assertThat(process.hasGivenUp()).isTrue();
        lines.clear();
        process.poll(System.nanoTime() + TimeUnit.HOURS.toNanos(1));
        assertThat(lines).isEmpty();

        Files.delete(new PidFile(directory.resolve("pid")).stopMarker());
        pollUntil(process, "started, pid");
    }

    @Test
    void shouldAdoptTheChildOfAnEarlierSupervisor() throws IOException {
        pollUntil(supervise("echo running; exec sleep 120"), "running");
        final ProcessHandle child =
                new PidFile(directory.resolve("pid")).running().orElseThrow();

        final SupervisedProcess successor = supervise("exit 2");
        successor.poll(System.nanoTime());
        successor.stop();

        assertThat(lines).endsWith("is already running, pid " + child.pid(), "stopped");
        assertThat(child.isAlive()).isFalse();
    }

    @Test
    void shouldEchoWholeLinesAndRotate() throws IOException {
        final Path path = directory.resolve("log");
        final LogFile log = new LogFile(path, 8);
        Files.writeString(path, "one\ntw");
        log.echo(lines::add);
        Files.writeString(path, "o and more\n", StandardOpenOption.APPEND);
        log.echo(lines::add);

        assertThat(lines).containsExactly("one", "two and more");
        assertThat(path).isEmptyFile();
        assertThat(directory.resolve("log.1")).hasContent("one\ntwo and more\n");
    }
}
