package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.InitMain;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.SettingsFile;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the harnesses' files with the file that the real {@code init} writes for three machines. */
final class HarnessTest {
    private static final BigDecimal WALLET = new BigDecimal(5_000);
    private static final Cell.Market MARKET = new Cell.Market("synthetic", "1", 1);
    private static final Cell.Plan PLAN =
            new Cell.Plan(MARKET, null, 1, 2, List.of("balances.USDT=" + WALLET), List.of());

    /** Processes, keys, the market and the strategies. */
    private static final Pattern WORKLOAD = Pattern.compile("deployment\\.(?!strict).*|trading\\..*"
            + "|cell\\.(instruments|shards|strategies)|feed\\.(source|principal)|gateway\\.(accounts|zookeeper)"
            + "|venue\\.(source|speed|seed|symbols|start|keys|balances\\..*)");

    @TempDir
    private static Path created;

    @TempDir
    private Path directory;

    @BeforeAll
    static void init() throws IOException {
        final Path jar = TurnsStrategy.jar(created, "turns", TurnsStrategy.SOURCE);
        Cli.run(
                        new InitMain(),
                        created.toString(),
                        "--strategy=" + jar,
                        "--pairs=BTC/USDT",
                        "--synthetic",
                        "--exchange=binance",
                        "--wallet=" + WALLET,
                        "--hosts=127.0.0.1,127.0.0.2,127.0.0.3")
                .expect(0);
    }

    private static Map<String, String> settings(Path file) {
        return settings(ConfigFactory.parseFile(file.toFile()).resolve());
    }

    private static Map<String, String> settings(Config config) {
        return config.entrySet().stream()
                .map(Map.Entry::getKey)
                .filter(WORKLOAD.asMatchPredicate().negate())
                .collect(Collectors.toMap(
                        path -> path, path -> config.getAnyRef(path).toString()));
    }

    private Path write(Cell.Plan plan) throws IOException {
        try (Cell cell = new Cell(directory, plan)) {
            return cell.deployment().file();
        }
    }

    private CellConfig applied() {
        return CellConfig.load(directory.resolve("cell.conf"), List.of());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "OLD_DEFAULTS")
    void shouldDifferFromInitOnlyAsListed(Harness harness) throws IOException {
        final Path expected = Files.writeString(
                created.resolve(harness + ".conf"),
                Files.readString(created.resolve("lockstep.conf")) + harness.text());

        assertThat(settings(write(PLAN.with(harness)))).isEqualTo(settings(expected));
        assertThat(applied().limits())
                .isEqualTo(CellConfig.load(expected, List.of()).limits());
        final SettingsFile parsed = SettingsFile.read(expected);
        parsed.sections().forEach(section -> ConfigFiles.requireKnownSettings(section, parsed));
    }

    @Test
    void shouldGiveAPairTheLimitsOfInit() {
        assertThat(Harness.INIT.pairLimits(WALLET))
                .isEqualTo(CellConfig.load(created.resolve("lockstep.conf"), List.of())
                        .shard(0)
                        .limits());
    }

    @Test
    void shouldRejectAnUnlistedDeviation() {
        assertThatThrownBy(
                        () -> write(new Cell.Plan(MARKET, null, 1, 1, List.of("check-spot-balances=false"), List.of())))
                .hasMessageContaining("overrides venue.check-spot-balances");
    }

    /** These harnesses can also bypass {@link Cell.Plan}. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ops/cell/src/main/java/io/lockstep/cell/firm",
                "chaos-tests/src/main/java",
                "chaos-tests/src/test/java/io/lockstep/chaostests/recovery",
                "chaos-tests/simulation/src/main/java"
            })
    void shouldAssignNoDefaultOfInitElsewhere(String folder) throws IOException {
        final Pattern assignment = Pattern.compile(settings(created.resolve("lockstep.conf")).keySet().stream()
                .map(path -> path.contains("-") ? path.substring(path.lastIndexOf('.') + 1) : path)
                .collect(Collectors.joining("|", "(", ") ?=")));
        try (Stream<Path> files = Files.walk(Path.of(System.getProperty("lockstep.root", "../.."), folder))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(Files.readAllLines(file))
                            .as("%s: list it in Harness", file)
                            .noneMatch(assignment.asPredicate()));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"OLD_DEFAULTS", "TWO_OPERATORS"})
    void shouldResumeACellWithTheDefaultsThatItBeganWith(Harness harness) throws IOException {
        final Map<String, String> first = settings(write(PLAN.with(harness)));
        Files.createDirectories(directory.resolve("venue"));
        Files.createFile(CellReport.ledgerIn(directory));

        assertThat(settings(write(PLAN))).isEqualTo(first);
    }

    @Test
    void shouldWriteNoNewSettingWithTheOldDefaults() throws IOException {
        assertThat(settings(write(PLAN.with(Harness.OLD_DEFAULTS)))).containsOnlyKeys("gateway.absence-margin");
        assertThat(applied().limits()).isEmpty();
    }

    @Test
    void shouldPreferTheLimitsOfACellFile() throws IOException {
        final CellConfig own = CellConfig.load(null, List.of("backstop=2%", "resume-next-day=false"));

        write(new Cell.Plan(MARKET, CellFiles.save(own, directory), 1));

        assertThat(applied().limits()).containsAllEntriesOf(own.limits()).containsKey("daily-loss");
    }
}
