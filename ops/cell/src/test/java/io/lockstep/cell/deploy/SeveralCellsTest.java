package io.lockstep.cell.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.cell.deploy.doctor.Doctor;
import io.lockstep.codecs.FreePorts;
import io.lockstep.firmrisk.RiskConfig;
import io.lockstep.firmrisk.budget.FirmPolicy;
import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class SeveralCellsTest {
    @TempDir
    private Path directory;

    private int basePort;

    /** Uses reserved ports, because {@code kill} stops every gateway on this machine whose members have the same addresses. */
    private Path init(String... more) throws IOException {
        basePort = FreePorts.findForCells(2);
        Cli.run(new InitMain(), directory.toString(), "--name=acme", "--cells=majors,alts", "--base-port=" + basePort)
                .expect(0);
        return Files.writeString(
                directory.resolve("lockstep.conf"), withPorts(String.join("\n", more)), StandardOpenOption.APPEND);
    }

    private String withPorts(String text) {
        return text.replace("MEMBER_PORT", Integer.toString(basePort + 3));
    }

    /** Runs a command against cells that do not respond, and returns the names of those that it tried. */
    private List<String> tried(Path file, StringBuilder errors, String... arguments) {
        final List<String> cells = new CopyOnWriteArrayList<>();
        final CommandMain main = new CommandMain(config -> {
            final int port =
                    Integer.parseInt(config.cluster().members().getFirst().split(":")[1]);
            cells.add(List.of("majors", "alts").get((port - basePort) / Layout.PORTS));
            throw new IOException("no response");
        });
        final StringWriter err = new StringWriter();
        final int exitCode = new CommandLine(main)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setErr(new PrintWriter(err, true))
                .execute(Stream.concat(Stream.of("--config", file.toString()), Stream.of(arguments))
                        .toArray(String[]::new));
        assertThat(exitCode).as(err.toString()).isEqualTo(cells.isEmpty() ? 2 : 1);
        errors.append(err);
        return cells.stream().sorted().toList();
    }

    @Test
    void shouldGiveEachCellItsOwnSettingsAndStartSharedProcessesOnce() throws IOException {
        final Firm firm = Firm.load(init("cells.majors.gateway.max-leverage = 3", "gateway.max-leverage = 7"));

        assertThat(firm.cells()).extracting(Deployment::name).containsExactly("alts", "majors");
        assertThat(firm.cells())
                .extracting(cell ->
                        GatewayConfig.load(cell.file(), List.of()).gateLimits().maxLeverage())
                .containsExactly(7, 3);
        assertThat(firm.cells())
                .extracting(cell -> cell.all(ProcessKind.RISK).size()
                        + cell.all(ProcessKind.EDGE).size())
                .containsExactly(3, 0);
        assertThat(firm.cells().getLast().dataDir()).isEqualTo(directory.resolve("data/majors"));
        assertThat(firm.home().dataDirOf(firm.home().all(ProcessKind.EDGE).getFirst()))
                .isEqualTo(directory.resolve("data/edge"));
        assertThat(firm.cells())
                .allSatisfy(cell -> assertThat(Doctor.settings(cell).hasFailure())
                        .as("%s", Doctor.settings(cell).all())
                        .isFalse());
        assertThat(directory.resolve("secrets/risk-2")).content().contains("risk-2 RISK ");
    }

    @Test
    void shouldKeepTheDataOfACellThatNamesItsOwnDirectory() throws IOException {
        assertThat(Firm.load(init("cells.majors.deployment.data-dir = data")).cells())
                .extracting(Deployment::dataDir)
                .containsExactly(directory.resolve("data/alts"), directory.resolve("data"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            submit buy 1 --shard BTCUSDT.spot#0          | majors
            submit buy 1 --shard ethusdt.usdm#3          | alts
            kill --account 2                             | alts
            close --shard BTCUSDT.usdm#1                 | majors
            --cell-name alts cancel 7                    | alts
            kill                                         | alts majors
            reduce                                       | alts majors
            show                                         | alts majors
            """)
    void shouldRouteACommandByWhatItNames(String command, String cells) throws IOException {
        assertThat(tried(init(), new StringBuilder(), command.split(" "))).containsExactly(cells.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cancel 7                       | applies to one of the cells alts, majors. Name the cell with --cell-name
            kill --shard 0                 | applies to one of the cells
            limit OPEN_ORDERS 5            | applies to one of the cells
            kill --account 9               | the account 9 in none of the cells
            kill --strategy maker-btc-spot | in the cells alts and majors
            --cell-name minors kill        | has no cell "minors". Its cells: alts, majors
            """)
    void shouldNotGuessTheCell(String command, String message) throws IOException {
        final StringBuilder errors = new StringBuilder();

        assertThat(tried(init(), errors, command.split(" "))).isEmpty();
        assertThat(errors).contains(message);
    }

    @Test
    void shouldKillEveryOtherCellIfTheSettingsOfOneAreInvalid() throws IOException {
        final StringBuilder errors = new StringBuilder();

        assertThat(tried(init("cells.alts.deployment.members = []"), errors, "kill"))
                .containsExactly("majors");
        assertThat(errors)
                .contains("NOT EXECUTED in 2 of 2 cells: alts, majors", "majors | lockstep command: no response");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cells.alts.gateway.accounts = [{ id = 1, venue = BINANCE_SPOT, api-key = x }]         | both use the account 1
            cells.alts.cell.shards = [{ id = 0, account = 0, instrument = 0 }]                    | both use the account 0
            cells.alts.gateway.accounts = [{ id = 7, venue = BINANCE_SPOT, api-key = paper-1 }]   | both use one API key
            cells.alts.gateway.cell = 1                                                           | both use gateway.cell = 1
            cells.alts.deployment.feeds.1 = "127.0.0.1:MEMBER_PORT"                               | both use 127.0.0.1:MEMBER_PORT
            """)
    void shouldRefuseCellsThatOverlap(String setting, String message) throws IOException {
        final Firm firm = Firm.load(init(setting));

        assertThatThrownBy(firm::requireDisjointCells)
                .hasMessageContaining(withPorts(message))
                .hasMessageNotContaining("paper-1");
    }

    @Test
    void shouldMakeAProcessNameItsCell() throws IOException {
        final Path file = init();

        assertThatThrownBy(() -> GatewayConfig.load(file, List.of()))
                .hasMessageContaining("--config " + file + "#alts");
    }

    @Test
    void shouldReadLimitsAsPeopleWriteThemAndAlwaysForAllCells() throws IOException {
        final Path file = init(
                "risk.limits { assets.sol = \"0.5\", assets.XRP = 1e7, venues.Binance_Usdm = 0, daily-loss = \"\" }");
        final FirmPolicy policy = RiskConfig.load(FirmFile.withCell(file, "majors"), List.of("id=2"))
                .policy();

        assertThat(policy.accounts()).isEqualTo(Map.of("majors", List.of(0, 1), "alts", List.of(2, 3)));
        assertThat(policy.limits())
                .extracting(limit -> limit.name() + " " + limit.units() / 1e8)
                .containsExactlyInAnyOrder(
                        "BTC 5000.0", "ETH 5000.0", "SOL 0.5", "XRP 1.0E7", "BINANCE_USDM 0.0", "binance 8000.0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            risk.limits.assets.BTC = "50,000"    | limits.assets.BTC must be an amount
            risk.limits.assets.BTC = -1          | limits.assets.BTC must be an amount
            risk.limits.assets.btc = 1           | lists BTC twice
            risk.limits.venues.kraken = 1        | but one is "kraken"
            risk.budget-lifetime = 1s            | budget-lifetime must be between 2000ms and 1h
            gateway.venue-environment = TESTNET  | needs a key-file
            risk.accounts = [{ id = 2, venue = BINANCE_SPOT, api-key = r }] | no key for account 3 of the cell alts
            """)
    void shouldNameAnInvalidRiskSetting(String setting, String message) throws IOException {
        final Path file = init(setting);

        assertThatThrownBy(() -> RiskConfig.load(file, List.of("id=1"))).hasMessageContaining(message);
    }
}
