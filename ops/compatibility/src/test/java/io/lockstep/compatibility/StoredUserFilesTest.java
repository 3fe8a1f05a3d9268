package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.lockstep.archivetools.profit.PnlMain;
import io.lockstep.backtest.BacktestMain;
import io.lockstep.backtest.project.StrategyMain;
import io.lockstep.edge.people.Audit;
import io.lockstep.edge.people.Key;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Role;
import io.lockstep.edge.people.Scope;
import io.lockstep.marketfiles.command.DataMain;
import io.lockstep.process.log.UsersCopy;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that users of a release keep beside a cell: strategies, market data, capsules and the edge's users. */
@Tag("slow")
final class StoredUserFilesTest {
    private static final String CANDLES = "files/BTCUSDT-1h.converted";

    /** Exit code of {@code data check}: the exchange had outages in 2021. */
    private static final int HAS_GAPS = 1;

    /**
     * Two strategies share a shard. The release credited the price move before a fill to the new trader instead of the one that held
     * the position. The correction moves 0.0135 USDT between them, and changes no total. The shard is flat, so the 0.117 USDT that
     * passed between them is realised.
     */
    private static final Map<String, String> CORRECTED_ATTRIBUTION = Map.of(
            "byStrategy[1].open",
            "0",
            "byStrategy[1].closed",
            "-1.275",
            "byStrategy[1].profit",
            "-11.8425736",
            "byStrategy[4].open",
            "0",
            "byStrategy[4].closed",
            "-0.031",
            "byStrategy[4].profit",
            "-3.03305");

    @TempDir
    private Path directory;

    private static Path stored(String name) throws IOException {
        return StoredFolder.file("7392738b/" + name);
    }

    private static Map<String, String> values(String json) {
        return JsonFields.of(json).values();
    }

    private Path copy(String name) throws IOException {
        final Path copy = Files.copy(stored("files/" + name), directory.resolve(name));
        return Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void shouldReportTheSamePnl() throws IOException, InterruptedException {
        StoredFolder.extract(stored("cell.tar.xz"), directory);
        final Map<String, String> expected = new HashMap<>(values(Files.readString(stored("pnl.json"))));
        expected.putAll(CORRECTED_ATTRIBUTION);
        assertThat(values(Programs.run(PnlMain.class, 0, "--json", "--data-dir", directory)))
                .containsAllEntriesOf(expected);
    }

    @Test
    void shouldReplayACellWithAUsersJar() throws IOException, InterruptedException {
        StoredFolder.extract(stored("own-strategy.tar.xz"), directory);
        assertThat(values(Programs.archive(0, "verify", "--json", "--data-dir", directory)))
                .containsAllEntriesOf(values(Files.readString(stored("own-strategy-verify.json"))));
    }

    @Test
    void shouldReplayACapsuleToTheHashOfItsCell() throws IOException {
        final Path opened = directory.resolve("opened");
        Programs.archive(0, "capsule", "open", stored("files/own-strategy.capsule"), opened);
        final String hash =
                values(Files.readString(stored("own-strategy-verify.json"))).get("members[0].stateHash");
        assertThat(Programs.archive(0, "state", "--data-dir", opened)).contains("hash " + hash);
    }

    @Test
    void shouldReadEveryCandleOfAConvertedFile() throws IOException {
        final Map<String, String> check =
                values(Programs.run(DataMain.class, HAS_GAPS, "check", "--json", stored(CANDLES)));
        assertThat(check)
                .containsEntry("series[0].symbol", "BTCUSDT")
                .containsEntry("series[0].events", "8003")
                .containsEntry("series[0].first", "2021-01-01T00:00:00Z")
                .containsEntry("series[0].last", "2021-12-01T01:00:00Z");
        assertThat(check.get("firstEvents[0]")).contains("30000 30486.5 29992.04 30310.76", "2486.305261");
    }

    @Test
    void shouldReadAConvertedFileOfTwoExchanges() throws IOException {
        final Path files = StoredFolder.file("67b43260/files");
        final Map<String, String> expected =
                new HashMap<>(values(Files.readString(files.resolve("two-exchanges-check.json"))));
        expected.remove("file");
        assertThat(values(Programs.run(
                        DataMain.class, 0, "check", "--json", files.resolve("two-exchanges.synthetic.market"))))
                .containsAllEntriesOf(expected);
    }

    /** The converted file holds the same series of OKX. */
    @Test
    void shouldReadEverySeriesOfAHistoryCache() throws IOException, InterruptedException {
        final Path files = StoredFolder.file("67b43260/files");
        StoredFolder.extract(files.resolve("history.tar.xz"), directory);
        assertThat(Programs.run(DataMain.class, 0, "list", "--json", "--cache", directory)
                        .lines()
                        .map(StoredUserFilesTest::values))
                .noneMatch(series -> series.keySet().stream().anyMatch(key -> key.startsWith("gaps")))
                .extracting("kind", "from", "to")
                .containsExactly(
                        tuple("candles", "2024-01-01T00:00:00Z", "2024-01-05T00:00:00Z"),
                        tuple("funding", "2024-01-01T00:00:00Z", "2024-01-04T16:00:00.001Z"));

        final Map<String, String> released = values(Files.readString(files.resolve("two-exchanges-check.json")));
        final Path symbol = directory.resolve("okx/linear/BTCUSDT");
        Map.of("candles-1h", "series[1].", "funding", "series[2].").forEach((kind, series) -> {
            final Map<String, String> check = values(
                    Programs.run(DataMain.class, 0, "check", "--json", symbol.resolve(kind + "/2024-01.market")));
            for (final String field :
                    List.of("symbol", "exchange", "kind", "events", "first", "last", "contractSize")) {
                assertThat(check).containsEntry("series[0]." + field, released.get(series + field));
            }
        });

        final Map<String, String> cached = backtestAtOkx("--cache", directory);
        assertThat(Double.parseDouble(cached.getOrDefault("funding", "0"))).isNotZero();
        assertThat(cached).isEqualTo(backtestAtOkx("--source", files.resolve("two-exchanges.synthetic.market")));
    }

    /** Returns the figures without the texts, which depend on how the data is named. */
    private static Map<String, String> backtestAtOkx(String option, Path data) {
        final Map<String, String> result = new HashMap<>(values(Programs.run(
                BacktestMain.class, 0, "--json", "--strategy", "momentum", "--symbol", "okx:BTCUSDT", option, data)));
        result.keySet().removeIf(key -> key.matches("(command|notes|warnings).*"));
        return result;
    }

    @Test
    void shouldReadAMembersCopyOfTheUsers() throws IOException, InterruptedException {
        StoredFolder.extract(StoredFolder.file("67b43260/three-members.tar.xz"), directory);
        assertThat(UsersCopy.read(directory.resolve("node-0")).text())
                .isEqualTo(Files.readString(directory.resolve("edge/people")));
    }

    @ParameterizedTest
    @CsvSource({"ema-rsi, 226f8af4", "grid-dca, ab2c338f", "pair-z, 50d62af7"})
    void shouldAcceptAJarUnderTheVersionThatLogsName(String kind, String version) throws IOException {
        assertThat(Programs.run(StrategyMain.class, 0, "check", stored("strategies/" + kind + ".jar")))
                .contains(kind + "@" + version);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ema-rsi", "grid-dca"})
    void shouldTradeWithAJar(String kind) throws IOException {
        final Path jar = stored("strategies/" + kind + ".jar");
        final String result =
                Programs.run(BacktestMain.class, 0, "--json", "--strategy", jar, "--source", stored(CANDLES));
        assertThat(Long.parseLong(values(result).getOrDefault("trades", "0"))).isPositive();
    }

    @Test
    void shouldTradeWithAPortfolioJar() throws IOException {
        final Path jar = StoredFolder.file("c04bf2de/strategies/hold.jar");
        final Path candles = Files.writeString(
                directory.resolve("BTCUSDT-1s.csv"),
                IntStream.range(0, 30)
                        .mapToObj("2024-01-01T00:00:%02dZ,40000,40010,39990,40000,100\n"::formatted)
                        .collect(Collectors.joining("", "time,open,high,low,close,volume\n", "")));
        assertThat(values(Programs.run(
                        BacktestMain.class, 0, "--json", "--strategy", jar, "--source", candles, "--set", "size=0.01")))
                .containsEntry("fills", "1");
    }

    @Test
    void shouldCompileTheSourcesOfStrategies() throws IOException {
        final Path classes = directory.resolve("classes");
        final Path jar = directory.resolve("all.jar");
        JarBuilder.compile(stored("strategies"), classes, List.of());
        JarBuilder.pack(classes, jar);
        assertThat(Programs.run(StrategyMain.class, 0, "check", jar)).contains("ema-rsi@", "grid-dca@", "pair-z@");
    }

    @Test
    void shouldKeepUsersKeysAndSessions() throws IOException {
        final Path file = copy("people");
        final People people = People.in(file, List.of());
        final Person operator = new Person("operator", Set.of(Role.OPERATOR, Role.RISK, Role.TRADER), "operator", null);
        assertThat(people.all()).hasSize(3).contains(operator);
        assertThat(people.keys("vera")).extracting(Key::scopes).containsExactly(Set.of(Scope.READ));

        people.put(operator);
        final String saved = Files.readString(file);
        assertThat(Files.readAllLines(stored("files/people")))
                .allSatisfy(line -> assertThat(saved).contains(line));
    }

    @Test
    void shouldReadTheAuditTrail() throws IOException {
        final Path file = copy("people-audit.jsonl");
        assertThat(new Audit(file).latest(100).reversed())
                .extracting(line -> new String(line, StandardCharsets.UTF_8))
                .isEqualTo(Files.readAllLines(file));
    }
}
