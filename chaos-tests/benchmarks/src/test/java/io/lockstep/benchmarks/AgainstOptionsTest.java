package io.lockstep.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.lockstep.benchmarks.measure.BuildComparison;
import io.lockstep.benchmarks.measure.BuildComparison.Figure;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class AgainstOptionsTest {
    @TempDir
    Path folder;

    @Test
    void shouldAlternateTheBuildsAndReportALoss() throws Exception {
        final CommandLine.ParseResult parsed = BenchMain.commandLine()
                .parseArgs("--against", launcher("old", 100).toString(), "engine", "--against-rounds=2", "--quick");
        final AgainstOptions options =
                (AgainstOptions) List.copyOf(parsed.commandSpec().mixins().values()).stream()
                        .map(each -> each.userObject())
                        .filter(AgainstOptions.class::isInstance)
                        .findFirst()
                        .orElseThrow();
        final StringWriter out = new StringWriter();

        assertThat(options.compare(
                        parsed, launcher("new", 90), new PrintWriter(out), new PrintWriter(new StringWriter())))
                .isEqualTo(1);

        assertThat(out.toString()).contains("0.90 (0.90 to 0.90) LOSS");
        assertThat(Files.readAllLines(folder.resolve("calls")))
                .isEqualTo(Stream.concat(
                                Stream.of("new build", "old build"),
                                Stream.of("old", "new", "new", "old")
                                        .map(name -> name + " bench engine --quick --json"))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "inputs/s, 100, 90, 90.1, true",
        "inputs/s, 100, 96, 96, false",
        "inputs/s, 100, 70, 110, false",
        "ms, 100, 110, 110, true",
        "ms, 100, 50, 50, false",
        "orders, 100, 50, 50, false",
        "bytes, 0.001, 0.004, 0.004, false",
        "bytes, 0.001, 16, 16, true"
    })
    void shouldReportOnlySignificantLosses(String unit, double against, double first, double second, boolean isLoss) {
        assertThat(compare(unit, against, first, second).loss()).isEqualTo(isLoss);
    }

    /** The logarithms are 0, 1 and 2, and Student's t for two degrees of freedom is 4.303. */
    @Test
    void shouldGiveStudentsInterval() {
        assertThat(compare("ms", 1, 1, Math.E, Math.exp(2)).low())
                .isCloseTo(Math.exp(1 - 4.303 / Math.sqrt(3)), within(0.001));
    }

    private static BuildComparison.Row compare(String unit, double against, double... values) {
        final BuildComparison comparison = new BuildComparison();
        for (double value : values) {
            comparison.addRound(List.of(new Figure("a", value, unit)), List.of(new Figure("a", against, unit)));
        }
        return comparison.rows().getFirst();
    }

    private Path launcher(String name, int rate) throws IOException {
        final Path home = Files.createDirectory(folder.resolve(name));
        final Path file =
                Files.writeString(home.resolve("lockstep"), """
                #!/bin/sh
                echo %s "$@" >>'%s'
                echo '{"name":"rate","value":%d,"unit":"inputs/s"}'
                """.formatted(name, folder.resolve("calls"), rate));
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return home;
    }
}
