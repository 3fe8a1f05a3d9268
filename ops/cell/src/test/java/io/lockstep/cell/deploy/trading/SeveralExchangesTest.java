package io.lockstep.cell.deploy.trading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.InitMain;
import io.lockstep.cell.deploy.doctor.Doctor;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.cell.Directory;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Coverage;
import io.lockstep.gatewayingress.command.UnservedInstruments;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ExchangeList;
import io.lockstep.process.deployment.ListedAccounts;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a deployment derives for several exchanges, without starting a process. test_exchanges.py runs such cells. */
final class SeveralExchangesTest {
    private static final String CARRY =
            "--strategy=perp-perp --exchange=binance,okx --pairs=BTC/USDT:USDT,ETH/USDT:USDT";
    private static final String MAKER =
            "trading.strategies.m { kind = market-maker, stake = 500, pairs = [\"bybit:SOL/USDT\", \"bybit:SOL/USDT:USDT\"] }";
    private static final Directory EMPTY_LOG = new Directory(List.of(), List.of(), 0, 0);

    @TempDir
    private Path directory;

    private Path file() {
        return directory.resolve("lockstep.conf");
    }

    private Cli init(String options) {
        return Cli.run(
                new InitMain(),
                Stream.concat(Stream.of(directory.toString()), Stream.of(options.split(" ")))
                        .toArray(String[]::new));
    }

    private void append(String settings) throws IOException {
        Files.writeString(file(), settings + "\n", StandardOpenOption.APPEND);
    }

    private Config section(String name) {
        return ConfigFiles.load(name, file(), List.of());
    }

    private String accounts() {
        return new ListedAccounts(List.copyOf(section("gateway").getConfigList("accounts")))
                .venues()
                .toString();
    }

    private String gaps() {
        return Coverage.gaps(Deployment.load(file())).toString();
    }

    @Test
    void shouldDeriveAFeedAnAccountAndAPaperMarketForEachExchange() throws IOException {
        assertThat(init(CARRY).expect(0))
                .contains(
                        "10000 USDT at each exchange",
                        "stake       2500 USDT",
                        "order       at most 5000 ",
                        "daily loss  at most 2000 ");
        append("trading.exchange = \"binance,okx:http://127.0.0.1:9\"");
        assertThat(accounts()).isEqualTo("{1=BINANCE_USDM, 3=OKX_SWAP}");
        assertThat(section("feed").getString("sources.okx")).isEqualTo("okx:http://127.0.0.1:20100");
        assertThat(section("venue").getString("exchanges.binance.source")).isEqualTo("binance");
        assertThat(section("venue").getString("exchanges.okx.source")).isEqualTo("okx:http://127.0.0.1:9");
        assertThat(section("venue").getStringList("exchanges.okx.symbols"))
                .containsExactly("usdm:BTCUSDT", "usdm:ETHUSDT");
        Trading.load(file()).requireApplicable();
        assertThat(Doctor.settings(Deployment.load(file())).hasFailure()).isFalse();
        assertThat(gaps()).isEqualTo("[]");
        append("deployment.mode = testnet");
        assertThat(section("feed").getString("sources.okx")).isEqualTo("okx");
        append("deployment.mode = live");
        assertThat(section("feed").getString("sources.okx")).isEqualTo("okx:http://127.0.0.1:9");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "perp-perp --pairs=bybit:BTC/USDT:USDT,BTC-USDT-SWAP.okx | perp-perp-btc [BYBIT_LINEAR, OKX_SWAP]",
                "perp-perp --pairs=binance:1000SHIB/USDT:USDT,okx:SHIB/USDT:USDT | perp-perp-shib [BINANCE_USDM, OKX_SWAP]",
                "spot-perp --exchange=okx --pairs=BTC/USDT | spot-perp-btc [OKX_SPOT, OKX_SWAP]",
                "spot-perp --exchange=okx,bybit --pairs=BTC/USDT:USDT | spot-perp-btc [OKX_SPOT, BYBIT_LINEAR]",
                "spot-perp --pairs=okx:BTC/USDT:USDT,BTC/USDT | spot-perp-btc [BINANCE_SPOT, OKX_SWAP]",
                "market-maker --exchange=okx,bybit --pairs=BTC/USDT | maker-btc-okx [OKX_SPOT]; maker-btc-bybit [BYBIT_SPOT]"
            })
    void shouldGiveEachCopyItsLegs(String options, String expected) {
        init("--strategy=" + options).expect(0);
        final CellConfig cell = CellConfig.load(file(), List.of());
        assertThat(cell.strategies().stream()
                        .map(each -> each.name() + " "
                                + each.shardIds().stream()
                                        .map(id -> cell.instruments().get(id).venue())
                                        .toList()))
                .containsExactly(expected.split("; "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "perp-prep --pairs=BTC/USDT | must be a jar or one of [perp-perp,",
                "perp-perp --pairs=BTC/USDT:USDT | Give it two exchanges",
                "perp-perp --exchange=okx,bybit --pairs=BTC/USDT | needs two perpetuals",
                "spot-perp --exchange=okx,bybit,binance --pairs=BTC/USDT | needs one spot pair and one perpetual",
                "momentum --exchange=okx,okx --pairs=BTC/USDT | listed twice",
                "momentum --exchange=okx, --pairs=BTC/USDT | must be one of",
                "momentum --pairs=kraken:BTC/USDT | must be one of",
                "spot-perp --pairs=BTC/USDT,ETH/USDT --param=targetlots=1 | no single quantity fits"
            })
    void shouldLeaveNothingAfterAMistake(String options, String message) {
        assertThat(init("--strategy=" + options).expect(2)).contains(message);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldAddAccountsWithoutChangingIdsOrWritingSecrets() throws IOException {
        init(CARRY).expect(0);
        Files.writeString(file(), Files.readString(file()).replace("\"paper-3\"", "${PATH}"));
        append(MAKER);
        final DerivedCell cell = new DerivedCell(Trading.load(file()));
        cell.write();
        assertThat(gaps())
                .contains("SOLUSDT.linear cannot be traded: account 5 is not in gateway.accounts. Run lockstep apply");
        cell.addPaperAccounts();
        assertThat(accounts()).isEqualTo("{1=BINANCE_USDM, 3=OKX_SWAP, 0=BYBIT_SPOT, 5=BYBIT_LINEAR}");
        assertThat(file()).content().contains("${PATH}");
        assertThat(section("venue").getString("first-exchange")).isEqualTo("binance");
        assertThat(gaps()).isEqualTo("[]");
    }

    @Test
    void shouldRefuseANewMarketWithoutItsKey() throws IOException {
        init(CARRY).expect(0);
        append(MAKER + "\ndeployment.mode = testnet");
        final Trading trading = Trading.load(file());
        assertThatThrownBy(() -> new ExchangeChecks(trading, EMPTY_LOG).require(new DerivedCell(trading)))
                .hasMessageContainingAll("[bybit:SOL/USDT] would have no account", "lockstep go-live --testnet");
    }

    @Test
    void shouldFollowTheInstrumentsOfACellThatIsWrittenByHand() throws IOException {
        init("--name=desk").expect(0);
        append("""
            cell.instruments = [{ id = 0, venue = BINANCE_USDM, symbol = BTCUSDT }, { id = 1, venue = BYBIT_LINEAR, symbol = BTCUSDT }]
            cell.shards = [{ id = 0, account = 1, instrument = 0 }, { id = 1, account = 7, instrument = 1 }]
            venue.source = binance""");
        assertThat(accounts()).isEqualTo("{0=BINANCE_SPOT, 1=BINANCE_USDM, 7=BYBIT_LINEAR}");
        assertThat(section("venue").getString("exchanges.bybit.source")).isEqualTo("bybit");
        assertThat(gaps()).isEqualTo("[]");
        append("deployment.paper-venue = \"\", gateway.accounts = [{ id = 7, venue = OKX_SWAP }]");
        assertThat(gaps())
                .contains("Set feed.sources.bybit", "Add { id = 1, venue = BINANCE_USDM }", "account 7 is at OKX_SWAP");
        append("feed.source = binance, gateway.venue-environment = LIVE"); // as the Helm chart does
        assertThat(section("feed").getString("sources.bybit")).isEqualTo("bybit");
    }

    @ParameterizedTest
    @CsvSource({"1000PEPE, momentum", "1000000BABYDOGE, mom"})
    void shouldChooseANameThatLeavesRoomForTheCoin(String coin, String name) {
        assertThat(init("--strategy=momentum --exchange=binance --pairs=" + coin + "/USDT:USDT")
                        .expect(0))
                .contains("strategy    " + name + " on " + coin);
    }

    @Test
    void shouldReportOnlyWhatNoFeedPublishes() {
        final String lacking =
                "{\"unserved\":[{\"instrument\":1,\"symbol\":\"X\",\"venue\":\"OKX_SWAP\",\"reason\":\"not listed\"}]}";
        assertThat(new UnservedInstruments(List.of("", lacking), List.of()).lines())
                .containsExactly("no feed publishes X of OKX_SWAP: not listed");
        assertThat(new UnservedInstruments(List.of(lacking, "{}"), List.of()).lines())
                .isEmpty();
    }

    @Test
    void shouldKeepQuantitiesUntilTheStakeOrTheLogChanges() throws IOException {
        init(CARRY).expect(0);
        final DerivedCell first = new DerivedCell(Trading.load(file()));
        first.strategies().setSizes("perp-perp-btc", Map.of("targetLots", "0.04 BTC"));
        first.write();
        final Map<String, Integer> logged = Map.of("perp-perp-btc", 1);
        assertThat(new DerivedCell(Trading.load(file()), Map.of(), logged)
                        .cell()
                        .strategies()
                        .getFirst()
                        .parameters())
                .containsEntry("targetLots", "0.04 BTC");
        assertThat(new DerivedCell(Trading.load(file())).strategies().unsized()).hasSize(2);
        append("trading.strategies.perp-perp.stake = 3000");
        assertThat(new DerivedCell(Trading.load(file()), Map.of(), logged)
                        .strategies()
                        .unsized())
                .hasSize(2);
    }

    @Test
    void shouldRoundAStakeDownToTheCoarserStep() throws IOException {
        final BigDecimal price = BigDecimal.valueOf(60_000);
        final List<StakeSizing.Leg> legs = List.of(
                new StakeSizing.Leg("fine", new BigDecimal("0.0001"), 1, price, 1),
                new StakeSizing.Leg("coarse", new BigDecimal("0.00001"), 100, price, 1));
        assertThat(StakeSizing.lots("a", BigDecimal.valueOf(2_500), 1, legs)).isEqualTo(410);
        assertThatThrownBy(() -> StakeSizing.lots("a", BigDecimal.valueOf(200), 4, legs))
                .hasMessageContaining("at least 240 for the quantity step of coarse");
    }

    @Test
    void shouldRejectAStakeBeyondTheLargestPosition() throws IOException {
        final BigDecimal price = new BigDecimal("0.00001");
        final List<StakeSizing.Leg> legs = List.of(
                new StakeSizing.Leg("1000PEPE", new BigDecimal("1000"), 1, price, 1_000),
                new StakeSizing.Leg("PEPE", new BigDecimal("1000000"), 1, price, 1));
        assertThat(StakeSizing.lots("a", BigDecimal.valueOf(920_000), 1, legs)).isEqualTo(92_000_000);
        assertThatThrownBy(() -> StakeSizing.lots("a", BigDecimal.valueOf(920_001), 1, legs))
                .hasMessageContaining("at most 920000 for the limit of 92 billion coins on PEPE");
    }

    @Test
    void shouldReadAnyListOfExchanges() {
        final Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            final List<String> names = new ArrayList<>(VenueRegistry.names());
            Collections.shuffle(names, random);
            final List<String> sources = names.stream()
                    .limit(random.nextInt(4))
                    .map(name -> name + (random.nextBoolean() ? "" : ":http://host:1"))
                    .toList();
            final ExchangeList list = ExchangeList.parse(String.join(random.nextBoolean() ? "," : " , ", sources));
            assertThat(list.names()).map(list::source).isEqualTo(sources);
        }
    }
}
