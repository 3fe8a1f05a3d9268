package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.python.Python;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backtests the example of python-models.md. */
@Tag("slow")
final class WorkerBacktestTest {
    @TempDir
    Path folder;

    private final StringWriter errors = new StringWriter();

    @BeforeAll
    static void requirePython() {
        assumeTrue(
                System.getenv("LOCKSTEP_REQUIRE_SERVICES") != null || Python.isAvailable(), "needs Python with NumPy");
    }

    private static String block(String language) throws IOException {
        return block(language, 1);
    }

    private static String block(String language, int number) throws IOException {
        final String text = Files.readString(
                Path.of(System.getProperty("lockstep.root", "."), "ops", "docs", "strategies/python-models.md"));
        return text.split("```" + language + "\n", -1)[number].split("```", -1)[0];
    }

    private Path candles() throws IOException {
        final StringBuilder csv = new StringBuilder("time,open,high,low,close,volume\n");
        for (int hour = 0; hour < 200; hour++) {
            final long open = Math.round(1_000 + 100 * Math.sin((hour - 1) / 9.0));
            final long close = Math.round(1_000 + 100 * Math.sin(hour / 9.0));
            csv.append(Instant.parse("2024-01-01T00:00:00Z").plusSeconds(3_600L * hour) + "," + open + ","
                    + Math.max(open, close) + "," + Math.min(open, close) + "," + close + ",1000\n");
        }
        return Files.writeString(folder.resolve("BTCUSDT-1h.csv"), csv);
    }

    /** Returns the lines of the summary about the profit and the trades. */
    private List<String> backtest(Path jar, int exitCode, String... more) throws IOException {
        final List<String> arguments = new ArrayList<>(
                List.of("--strategy", jar.toString(), "--source", candles().toString()));
        arguments.addAll(List.of(more));
        final StringWriter out = new StringWriter();
        final int code = BacktestMain.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(errors))
                .execute(arguments.toArray(String[]::new));
        assertThat(code).as("%s%s", out, errors).isEqualTo(exitCode);
        return out.toString()
                .lines()
                .filter(line -> line.matches(" *(profit|breakdown|fills|turnover) .*"))
                .toList();
    }

    private String model(String source) throws IOException {
        return Files.writeString(folder.resolve("model.py"), source).toString();
    }

    @Test
    void shouldTradeAsATwinThatCalculatesInJavaAndReportFailures() throws IOException {
        final Path jar = JarBuilder.build("Slope", block("java"), folder);
        final String twin = block("java").replaceFirst("trend.of\\(.*", """
                double sum = 0;
                for (int i = 0; i < 24; i++) { sum += (i - 11.5) * closes[i]; }
                bars.instrument().targetWeight(sum > 0 ? 0.2 : 0);""");

        assertThat(backtest(jar, 0, "--worker", model(block("python"))))
                .hasSize(4)
                .isEqualTo(backtest(JarBuilder.build("Slope", twin, folder.resolve("twin")), 0));

        backtest(jar, 1, "--worker", model("def trend(closes):\n    return float('nan')\n"));
        assertThat(errors.toString())
                .contains("model.py:1: trend must return 1 to 16 finite numbers, but returned nan", "{INVALID=");
    }

    @Test
    void shouldServeATickStrategy() throws IOException {
        final Path jar = JarBuilder.build("Fair", block("java", 2), folder);

        assertThat(backtest(jar, 0, "--worker", model("def fairTicks(quote):\n    return quote[1] * 1.01\n")))
                .anyMatch(line -> line.matches(" *fills +1\\b.*"));
    }
}
