package io.lockstep.cell.deploy.trading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.Config;
import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.GoLiveMain;
import io.lockstep.cell.deploy.InitMain;
import io.lockstep.cell.deploy.doctor.Doctor;
import io.lockstep.cell.deploy.doctor.DoctorMain;
import io.lockstep.cell.deploy.upgrade.UpgradeMain;
import io.lockstep.codecs.FreePorts;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.gatewayingress.command.Coverage;
import io.lockstep.gatewayingress.feed.AppliedFile;
import io.lockstep.gatewayingress.feed.FeedMain;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.OverriddenSettings;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.SelectedInstruments;
import io.lockstep.python.Python;
import io.lockstep.services.JarBuilder;
import io.lockstep.venue.VenueConfig;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From {@code init} with a strategy to the settings of each process, without starting one. */
final class TradingTest {
    @TempDir
    private static Path build;

    @TempDir
    private Path directory;

    @BeforeAll
    static void compile() throws IOException {
        Files.writeString(Files.createDirectories(build.resolve("src")).resolve("Idle.java"), """
    import io.lockstep.strategyapi.*;
    public final class Idle implements PortfolioStrategy {
        public Idle(Portfolio portfolio) {}
    }
    """);
        JarBuilder.compile(build.resolve("src"), build.resolve("classes"), List.of());
        JarBuilder.pack(build.resolve("classes"), build.resolve("idle.jar"));
    }

    private Path file() {
        return directory.resolve("lockstep.conf");
    }

    private Cli init(String options) {
        return Cli.run(
                new InitMain(),
                Stream.concat(
                                Stream.of(directory.toString(), "--strategy=" + build.resolve("idle.jar")),
                                Stream.of(options.split(" ")))
                        .toArray(String[]::new));
    }

    private void append(String settings) throws IOException {
        Files.writeString(file(), settings + "\n", StandardOpenOption.APPEND);
    }

    private Config section(String name, String... settings) {
        return ConfigFiles.load(name, file(), List.of(settings));
    }

    @Test
    void shouldGivePairListsTheFeedsSettingsIfThisMachineHasTwoFeeds() {
        init("--pairs=BTC/USDT --hosts=127.0.0.1,127.0.0.2,127.0.0.3").expect(0);

        assertThat(PairSelector.settings(Deployment.load(file())).config().getString("live.bans"))
                .isEqualTo(directory.resolve("data/paper/bans").toString());
    }

    @ParameterizedTest
    @CsvSource({
        "binance, SOL/USDT, BINANCE_SPOT, SOLUSDT",
        "binance, SOL/EUR, BINANCE_SPOT, SOLEUR",
        "okx, SOL/USDT:USDT, OKX_SWAP, SOL-USDT-SWAP",
        "bybit, sol/usdc, BYBIT_SPOT, SOLUSDC"
    })
    void shouldDeriveEveryProcessFromAPair(String exchange, String pair, Venue venue, String symbol) {
        assertThat(init("--wallet=500 --pairs=" + pair + " --exchange=" + exchange)
                        .expect(0))
                .contains("PAPER", "daily loss  at most 50 ");
        assertThat(CellConfig.instruments(file())).containsExactly(new CellConfig.Instrument(0, venue, symbol));
        final VenueConfig paper = VenueConfig.load(file(), List.of());
        assertThat(paper.symbols()).containsExactly(new InstrumentKey(0, venue, symbol));
        assertThat(paper.balances().values()).containsOnly(0L, 500_00000000L);
        assertThat(section("feed").getString("source")).isEqualTo(exchange + ":http://127.0.0.1:20100");
        assertThat(section("node").getString("durability")).isEqualTo("forced");
        assertThat(Doctor.settings(Deployment.load(file())).hasFailure()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--pairs=BTC/USDT --exchange=kraken | must be one of",
                "--pairs=BTC/USDT --wallet=0 | positive",
                "--pairs=BTC/USDT,ETH/BTC | quoted in USDT",
                "--wallet=5 | needs --pairs",
                "--pairs=BTCUSDT --exchange=binance,okx | use one of [binance:BTC/USDT, okx:BTC/USDT]",
                "--pairs=BTC/USDT --name=A | deployment.name"
            })
    void shouldLeaveNothingAfterAMistake(String options, String message) {
        assertThat(init(options).expect(2)).contains(message);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldUseTheSyntheticMarketOnlyOnPaper() throws IOException {
        assertThat(init("--synthetic --pairs=SOL/EUR").expect(2)).contains("only pairs in USDT");
        assertThat(init("--synthetic --pairs=SOL/USDT,BTC/USDT:USDT").expect(0)).contains("on synthetic prices");
        assertThat(section("venue").getString("source")).isEqualTo("synthetic:SOLUSDT,BTCUSDT");
        assertThat(section("runner", "id=1").getBoolean("synthetic")).isTrue();

        append("deployment.mode = testnet");

        assertThat(section("feed").getString("source")).isEqualTo("binance");
        assertThat(section("runner", "id=1").getBoolean("synthetic")).isFalse();
    }

    private List<String> derive(String pairs) throws IOException {
        append("trading.strategies.idle.pairs = [" + pairs + "]");
        new DerivedCell(Trading.load(file()), Map.of(0, 0, 1, 0), Map.of("other", 1)).write();
        return CellConfig.instruments(file()).stream()
                .map(each -> each.id() + " " + each.symbol())
                .toList();
    }

    @Test
    void shouldKeepTradedPairsAndNeverReuseAnId() throws IOException {
        init("--pairs=BTC/USDT,ETH/USDT").expect(0);
        assertThat(derive("TYPO/USDT, ETH/USDT")).containsExactly("0 BTCUSDT", "1 ETHUSDT", "2 TYPOUSDT");
        assertThat(derive("ETH/USDT")).containsExactly("0 BTCUSDT", "1 ETHUSDT");
        assertThat(derive("SOL/USDT, BTC/USDT")).containsExactly("0 BTCUSDT", "1 ETHUSDT", "3 SOLUSDT");
        final CellConfig.Strategy strategy =
                CellConfig.load(file(), List.of()).strategies().getFirst();
        assertThat(strategy.id()).isEqualTo(2);
        assertThat(strategy.shardIds()).containsExactly(3, 0);
    }

    @Test
    void shouldGiveASelectedPairTheAppliedLimitsAndKeepItsIdWhenAStrategyListsIt() throws IOException {
        final String jar = "--strategy=" + build.resolve("idle.jar");
        Cli.run(new InitMain(), directory.toString(), jar, "--wallet=500", "--pair-list=spot USDT; top 5 by volume")
                .expect(0);
        final DerivedCell derived = new DerivedCell(Trading.load(file()));
        assertThat(AppliedPairList.read(file())).isEmpty();
        derived.write(derived.pairLists());
        SelectedInstruments.of(Deployment.load(file()))
                .write(List.of(new SelectedInstruments.Entry(1, Venue.BINANCE_SPOT, "SOLUSDT", true)));
        append("trading.limits.max-order-notional = 99999");

        final AppliedPairList list = AppliedPairList.read(file()).getFirst();
        assertThat(list.shard(CellConfig.load(file(), List.of()), 1).limits().maxOrderNotional())
                .isEqualTo("1000");
        assertThat(VenueConfig.load(file(), List.of()).symbols())
                .extracting(InstrumentKey::symbol)
                .containsExactly("BTCUSDT", "SOLUSDT");

        append("trading.strategies.idle.pair-list = \"spot USDT; watch ADA/USDT SOL/USDT\"");
        assertThat(new DerivedCell(Trading.load(file())).pairLists().getFirst().shardIds())
                .containsExactly(0, 2, 1);
    }

    @Test
    void shouldConfirmOnlyTheEditThatWasPreviewed() throws IOException {
        init("--pairs=BTC/USDT").expect(0);
        final Path derived = directory.resolve(DerivedCell.FILE);
        assertThat(new DerivedCell(Trading.load(file())).write()).isFalse();

        append("trading.strategies.idle.pairs += \"okx:BTC/USDT\"");
        final DerivedCell previewed = new DerivedCell(Trading.load(file()));
        previewed.addPaperAccounts();
        assertThat(previewed.write()).isTrue();
        final String confirmation = AppliedFile.confirmation(file());
        assertThat(derived).content().endsWith(confirmation);

        append("venue.speed = 2");
        assertThat(file().toFile().setLastModified(1)).isTrue();
        assertThat(previewed.isOutdated()).isTrue();
        assertThat(previewed.write()).isFalse();
        assertThat(derived).content().endsWith(confirmation);

        assertThat(new DerivedCell(Trading.load(file())).write()).isTrue();
    }

    @Test
    void shouldNeedNoAccountForPricesOnly() throws IOException {
        init("--pairs=okx:BTC/USDT,BTCUSDT.linear --exchange=okx,bybit").expect(0);
        append("trading.strategies.idle.pairs += \"binance:BTC/USDT\"");
        assertThat(new DerivedCell(Trading.load(file())).missingAccounts()).isEqualTo(Map.of(2, Venue.BINANCE_SPOT));
        append("trading.prices-only = [BINANCE_SPOT]");
        new DerivedCell(Trading.load(file())).write();
        assertThat(Coverage.gaps(Deployment.load(file()))).isEmpty();
    }

    @Test
    void shouldRequireCapitalOnASharedAccount() throws IOException {
        init("--pairs=BTC/USDT").expect(0);
        append("trading.strategies.second = ${trading.strategies.idle} { parameters.capital = 5 }");
        assertThatThrownBy(() -> Trading.load(file())).hasMessageStartingWith("[idle] would count all the cash");
    }

    @Test
    void shouldNeverTradeThePaperLogAtAnExchange() throws IOException {
        init("--pairs=BTC/USDT").expect(0);
        assertThatThrownBy(() -> section("gateway", "venue-environment=LIVE")).hasMessageContaining("go-live");
        append("deployment.mode = live");
        assertThat(Deployment.load(file()).dataDir()).isEqualTo(directory.resolve("data/live"));
        assertThat(Deployment.load(file()).all(ProcessKind.VENUE)).isEmpty();
        assertThat(section("runner", "id=1").getBoolean("beside-gateway")).isFalse();
        assertThat(Cli.run(new GoLiveMain(), "--config=" + file(), "--testnet").expect(2))
                .contains("already in LIVE");
    }

    @Test
    @Timeout(60)
    void shouldRefuseOtherPricesForALiveAccount() throws IOException {
        init("--pairs=BTC/USDT --base-port=" + FreePorts.findForCells(1)).expect(0);
        append("deployment.mode = live");
        Cli.run(new FeedMain(), "--config=" + file(), "--source=synthetic").expect(2);
    }

    @ParameterizedTest
    @CsvSource({"spot-perp, holdNs = 1h, set firstFeePpm", "momentum, cooldownNs = 500, must have a unit"})
    void shouldRejectAProbableMistakeBeforeApplying(String kind, String parameters, String message) throws IOException {
        Cli.init(directory);
        append("cell.strategies = [{ id = 1, name = a, kind = " + kind + ", shard = 0, start = true, parameters { "
                + parameters + " } }]");
        assertThat(Cli.run(new CommandMain(), "--config=" + file(), "apply").expect(2))
                .contains(message);
    }

    @Test
    void shouldTellNotifiersOfEachOther() throws IOException {
        Cli.init(directory);
        append("deployment.connectors = [\"127.0.0.1:140\", \"127.0.0.1:141\"]");
        assertThat(section("connect", "http-port=141").getStringList("notify.instances"))
                .containsExactly("127.0.0.1:140", "127.0.0.1:141");
    }

    @Test
    void shouldGiveABotItsOwnPrincipal() throws IOException {
        assumeTrue(Python.isAvailable(), "needs Python with NumPy");
        final Path bot = Files.writeString(directory.resolve("dips.py"), """
    from lockstep import Bot
    class BuyDips(Bot):
        symbols = ["ETHUSDT", "BTCUSDT.usdm"]
        timeframe = "5m"
        def on_bar(self, bar): pass
    """);
        assertThat(Cli.run(new InitMain(), directory.toString(), "--bot=" + bot + ":BuyDips")
                        .expect(0))
                .contains("buy-dips on ETH/USDT, BTC/USDT:USDT");
        assertThat(section("gateway").getList("accounts")).hasSize(2);
        assertThat(Principals.read(Path.of(section("runner", "id=1").getString("principals")))
                        .all())
                .hasToString("[BOT:bot-buy-dips]");

        append("trading.strategies.m { kind = momentum, stake = 500, pairs = [\"bybit:ETH/USDT\"] }");
        append("trading.strategies.buy-dips.parameters.capital = 500");
        assertThatThrownBy(Trading.load(file())::requireApplicable)
                .hasMessageContainingAll("ambiguous symbol ETHUSDT", "ETHUSDT.bybit");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            binance | bybit   | binance       | ambiguous symbol BTCUSDT
            binance | okx     | okx,binance   | BTCUSDT is ambiguous
            okx     | binance | okx           | would select another exchange
            bybit   | binance | binance,bybit | BTCUSDT is ambiguous
            """)
    void shouldKeepOnlyAStoredBotAtItsExchange(String first, String added, String listed, String error)
            throws IOException {
        assumeTrue(Python.isAvailable(), "needs Python with NumPy");
        final Path bot = Files.writeString(directory.resolve("hold.py"), """
    from lockstep import Bot
    class Hold(Bot):
        symbols = ["BTCUSDT"]
        timeframe = "5m"
        def on_bar(self, bar): pass
    """);
        Cli.run(new InitMain(), directory.toString(), "--bot=" + bot, "--exchange=" + first)
                .expect(0);
        Files.createDirectories(Deployment.load(file()).dataDir());
        append("trading.strategies.added { kind = momentum, stake = 500, pairs = [\"" + added + ":BTC/USDT\"] }");
        append("trading.exchange = \"" + listed + '"');
        new DerivedCell(Trading.load(file())).write();

        final Trading trading = Trading.load(file());
        final DerivedCell cell = DerivedCell.afterLastApply(trading);
        trading.requireApplicable();
        cell.requireUnambiguousBots(Map.of("hold", List.of(0)));
        assertThat(trading.all(ListedStrategy.Bot.class).getFirst().pairs("USDT"))
                .containsExactly(new Pair(first, "BTC", "USDT", false));

        assertThatThrownBy(() -> cell.requireUnambiguousBots(Map.of())).hasMessageContaining(error);
        assertThatThrownBy(() -> cell.requireUnambiguousBots(Map.of("hold", List.of(1))))
                .as("the log has the bot at the other exchange")
                .hasMessageContaining("hold: ");
        assertThat(Cli.run(new GoLiveMain(), "--testnet", "--config", file().toString())
                        .output())
                .contains(error);
    }

    @Test
    void shouldNotUpgradeWithAStrategyThatThisReleaseCannotLoad() throws IOException {
        final Path jar = Files.copy(build.resolve("idle.jar"), directory.resolve("own.jar"));
        Cli.run(new InitMain(), directory.toString(), "--strategy=" + jar, "--pairs=BTC/USDT")
                .expect(0);
        Files.writeString(jar, "not a jar");

        assertThat(Cli.run(new UpgradeMain(), "--config", file().toString()).expect(2))
                .contains("own.jar", "nothing was restarted");
    }

    /** Returns the output, and writes the settled capital to the file. */
    private String settle(String wallet, String... options) throws IOException {
        final List<String> lines = new ArrayList<>();
        final DeploymentEdit edit = new DeploymentEdit(file());
        final LiveCapital sizes = new LiveCapital(Trading.load(file()), List.of(options), lines::add);
        sizes.settle(Map.of(Venue.BINANCE_SPOT, new BigDecimal(wallet)), (_, proposed) -> proposed, edit);
        sizes.requireSetIn(Files.writeString(file(), edit.text()));
        return String.join("\n", lines);
    }

    @ParameterizedTest
    @CsvSource({"10000, 1000", "1000, 1000", "600.5, 600.5"})
    void shouldGoLiveWithAtMostTheRehearsedCapital(String wallet, String capital) throws IOException {
        init("--pairs=BTC/USDT").expect(0);
        assertThat(settle(wallet)).contains("capital     " + capital + " USDT for idle");
        assertThat(Trading.load(file()).strategies().getFirst().capital()).isEqualByComparingTo(capital);
        assertThat(OverriddenSettings.in(file())).isEmpty();
    }

    @Test
    void shouldCheckTheCapitalAgainstTheWalletAndTheLimits() throws IOException {
        init("--pairs=BTC/USDT").expect(0);
        assertThatThrownBy(() -> settle("0")).hasMessageContaining("has no available USDT");
        assertThatThrownBy(() -> settle("0.01")).hasMessageContaining("would use 1000 USDT, but only 0.01 USDT");
        assertThatThrownBy(() -> settle("9000", "5000"))
                .hasMessageContaining("max-order-notional rejects more than 2000");
        assertThatThrownBy(() -> settle("9000", "1,000")).hasMessageContaining("but is \"1,000\"");
        assertThatThrownBy(() -> settle("9000", "typo=5")).hasMessageContaining("one of [idle]");
        assertThat(settle("9000", "idle=50")).contains("could be lost without a halt");
        append("trading.strategies.m { kind = momentum, stake = 500, pairs = [\"ETH/USDT\"] }");
        assertThatThrownBy(() -> settle("520")).hasMessageContaining("idle and m would use 550 USDT");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            limits.max-order-notional = "100 EUR"      | must be an amount in USDT
            strategies.idle.parameters.typo = 1        | idle has no parameter typo
            strategies.idle.parameters.capital = "1,0" | the capital of idle must be
            strategies.idle.jar = none.jar             | none.jar
            strategies.m.parameters.cooldownNs = soon  | cooldownNs of m must be a duration
            """)
    void shouldFindWithoutACellWhatApplyWouldReject(String line, String message) throws IOException {
        init("--pairs=BTC/USDT --base-port=" + FreePorts.findForCells(1)).expect(0);
        append("trading.strategies.m { kind = momentum, stake = 500, pairs = [\"okx:ETH/USDT\"] }\ntrading." + line);
        assertThat(Cli.run(new DoctorMain(), "--config=" + file()).expect(1)).contains(message);
    }
}
