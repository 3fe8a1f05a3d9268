package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.backtest.BacktestMain;
import io.lockstep.python.Python;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares each value that the last release printed with today's. At a release, {@code -Drewrite=true} stores the new ones. */
final class ReleasedValuesTest {
    private static final Path FOLDER = Path.of("src/test/resources/released/values");
    private static final Path CORRECTIONS = FOLDER.resolve("corrections.txt");

    /** They name the build and its files, or are text for people. */
    private static final Pattern UNPROMISED =
            Pattern.compile("(report\\[0]\\.)?version|report-metrics\\[1]\\.column1|command|(notes|warnings)\\[\\d+]");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"backtest-spot, spot, 1", "backtest-short, usdm, -1"})
    void shouldKeepTheResultOfEachKindOfExit(String name, String market, int side) throws IOException {
        final Path jar = JarBuilder.build("Exits", Files.readString(FOLDER.resolve("Exits.java.txt")), directory);
        final Path candles = FOLDER.resolve("BTCUSDT-1h.csv");
        check(
                name,
                Programs.run(
                        BacktestMain.class,
                        0,
                        "--json",
                        "--strategy",
                        jar,
                        "--source",
                        candles,
                        "--market",
                        market,
                        "--set",
                        "side=" + side));
    }

    /** They end before a candle on which a corrected trailing stop exits earlier, which would change every later value. */
    @Tag("slow")
    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"columns", "trailing"})
    void shouldKeepTheBacktestOfABot(String name) throws IOException {
        assumeTrue(
                System.getenv("LOCKSTEP_REQUIRE_SERVICES") != null || Python.isAvailable("pandas"),
                "needs Python with pandas");
        final Path bot = Files.copy(FOLDER.resolve(name + ".py.txt"), directory.resolve(name + ".py"));
        final List<Object> arguments = new ArrayList<>(List.of(
                "--json", "--bot", bot, "--to=2024-01-02T03:00:00Z", "--source", FOLDER.resolve("BTCUSDT-1h.csv")));
        if (name.equals("trailing")) {
            arguments.add("--market=spot");
            arguments.add("--freqtrade-config=" + FOLDER.resolve("freqtrade-config.json"));
        }
        check("backtest-" + name, Programs.run(BacktestMain.class, 0, arguments.toArray()));
    }

    @Tag("slow")
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"open-trades, 32803a2b/cell", "closed-trades, 7392738b/cell"})
    void shouldKeepWhatScriptsReadAboutACell(String name, String cell) throws IOException, InterruptedException {
        StoredFolder.extract(StoredFolder.file(cell + ".tar.xz"), directory);
        check(name, CellOutputs.of(directory));
    }

    @Test
    void shouldReportChangedMissingAndAddedElementsButNoNewField() {
        assertThat(differences("""
                {"a": "stop", "b": 1, "c": [{"d": 1}], "version": "1"}""", """
                {"a": "trailing_stop", "c": [{"d": 1, "e": 1}, {"d": 2}], "f": [1], "version": "2"}"""))
                .containsExactly("a: stop is now trailing_stop", "b: 1 is now null", "c[1].d: null is now 2");
    }

    private static void check(String name, String today) throws IOException {
        final Path file = FOLDER.resolve(name + ".json");
        final List<String> lines = Files.readAllLines(CORRECTIONS);
        final List<Pattern> corrected = lines.stream()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> Pattern.compile("(" + line.split(" +", 3)[1] + "): .*", Pattern.DOTALL))
                .toList();
        final List<String> differences = differences(Files.readString(file), today);
        assertThat(differences)
                .as("%s: keep the released value, or list the correction in %s", name, CORRECTIONS)
                .allMatch(each ->
                        corrected.stream().anyMatch(path -> path.matcher(each).matches()));
        assertThat(corrected)
                .as("corrections that change nothing")
                .allMatch(path -> differences.stream().anyMatch(path.asMatchPredicate()));
        if (Boolean.getBoolean("rewrite")) {
            Files.writeString(file, today.replaceFirst("\"command\":\"[^\"]*\",", ""));
            Files.write(
                    CORRECTIONS,
                    lines.stream().filter(line -> !line.startsWith(name + " ")).toList());
        }
    }

    private static List<String> differences(String releasedJson, String todayJson) {
        final Map<String, String> released = JsonFields.of(releasedJson).values();
        final Map<String, String> today = JsonFields.of(todayJson).values();
        final Set<String> fields =
                released.keySet().stream().map(ReleasedValuesTest::field).collect(Collectors.toSet());
        return Stream.concat(released.keySet().stream(), today.keySet().stream())
                .distinct()
                .filter(path -> fields.contains(field(path))
                        && !UNPROMISED.matcher(path).matches())
                .filter(path -> !Objects.equals(released.get(path), today.get(path)))
                .map(path -> path + ": " + released.get(path) + " is now " + today.get(path))
                .toList();
    }

    private static String field(String path) {
        return path.replaceAll("\\[\\d+]", "[]");
    }
}
