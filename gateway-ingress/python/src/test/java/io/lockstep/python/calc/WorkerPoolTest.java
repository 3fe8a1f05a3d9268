package io.lockstep.python.calc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.python.Python;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs real workers. */
@Tag("slow")
final class WorkerPoolTest {
    private static final String MODEL = """
            import gc, os, signal, socket

            def double(inputs, symbol, time):
                return [*(inputs * 2), len(symbol), time.year]

            def broken(inputs):
                return inputs[5]

            def garbage(inputs):
                return [float("nan"), "1.5", None, [], [1] * 17, {"a": 1}, 1j][int(inputs[0])]

            def endless(inputs):
                while True: pass

            def crash(inputs):
                os.kill(os.getpid(), signal.SIGKILL)

            def paused(inputs):
                os.kill(os.getpid(), signal.SIGSTOP)

            def noise(inputs):
                next(each for each in gc.get_objects() if isinstance(each, socket.socket)).sendall(b"not a frame")
                signal.pause()
            """;

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(300);

    @TempDir
    Path folder;

    @BeforeAll
    static void requirePython() {
        assumeTrue(
                System.getenv("LOCKSTEP_REQUIRE_SERVICES") != null || Python.isAvailable(), "needs Python with NumPy");
    }

    private WorkerPool pool(String source) throws IOException {
        return new WorkerPool(Files.writeString(folder.resolve("model.py"), source), 1, Duration.ZERO, _ -> {});
    }

    private static Outcome call(WorkerPool pool, String name, Duration timeout, Double... inputs) {
        final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        pool.submit(
                new CalculationRequest(1, 0, 1, name, "BTCUSDT", 0, timeout.toNanos(), List.of(inputs)),
                () -> false,
                outcome::complete);
        return outcome.orTimeout(2, TimeUnit.MINUTES).join();
    }

    private static void assertFails(Outcome outcome, Outcome.Kind kind, String problem) {
        assertThat(outcome.kind()).as(outcome.problem()).isEqualTo(kind);
        assertThat(outcome.problem()).contains(problem);
    }

    @Test
    void shouldReportEachFailureAndGoOn() throws IOException {
        try (WorkerPool pool = pool(MODEL)) {
            assertThat(call(pool, "double", LONG, 1.5, -4.0).results()).containsExactly(3.0, -8.0, 7.0, 1970.0);
            assertFails(call(pool, "broken", LONG), Outcome.Kind.FAILED, "model.py:7: IndexError");
            assertFails(call(pool, "missing", LONG), Outcome.Kind.FAILED, "has no function missing");
            for (int which = 0; which < 7; which++) {
                assertFails(
                        call(pool, "garbage", LONG, (double) which),
                        Outcome.Kind.INVALID,
                        "model.py:9: garbage must return");
            }
            assertThat(pool.restarts()).isZero();

            assertFails(call(pool, "crash", LONG), Outcome.Kind.CRASHED, "died");
            assertFails(call(pool, "noise", LONG), Outcome.Kind.INVALID, "invalid length");
            assertFails(call(pool, "paused", SHORT), Outcome.Kind.HUNG, "");
            assertThat(call(pool, "endless", SHORT).kind()).isEqualTo(Outcome.Kind.HUNG);
            assertThat(call(pool, "double", LONG, 1.0).results()).startsWith(2.0);
        }
    }

    @Test
    void shouldNameTheLineOfAFileThatDoesNotLoad() {
        assertThatThrownBy(() -> pool("import math\nimport no_such_module\n"))
                .hasMessageContaining("model.py:2: ModuleNotFoundError");
    }
}
