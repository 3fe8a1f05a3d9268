package io.lockstep.cell.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.gatewayegress.conformance.Assumption;
import io.lockstep.gatewayegress.conformance.Traffic;
import io.lockstep.gatewayegress.conformance.Verdict;
import io.lockstep.gatewayegress.venue.AccountInspector;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.venue.VenueConfig;
import io.lockstep.venue.VenueProcess;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Accounts of a paper venue, which this test starts and sets. */
@Tag("slow")
final class AccountCheckTest {
    private static final int SPOT = 0;
    private static final int USDM = 1;
    private static final String LIMITS =
            "limits={max-order=1,max-order-notional=100000,price-collar-ppm=50000,max-position=1,max-orders=5,"
                    + "window=1s,stale-after=1s,place-within=1s}";
    private static final String[] HEDGED_CELL = {
        "instruments=[{id=0,venue=BINANCE_USDM,symbol=BTCUSDT}]",
        "shards=[{id=0,account=1,instrument=0,position-side=LONG," + LIMITS + "},"
                + "{id=1,account=1,instrument=0,position-side=SHORT," + LIMITS + "}]",
        "strategies=[]"
    };
    private static final Pattern NO_PRICE = Pattern.compile("\"price\":\"0\\.?0*\"");

    @TempDir
    private Path directory;

    private VenueProcess venue;
    private Thread thread;
    private volatile boolean isOver;

    @BeforeEach
    void start() throws IOException {
        start(List.of());
    }

    private void restartWith(String... settings) throws IOException, InterruptedException {
        stop();
        isOver = false;
        start(List.of(settings));
    }

    private void start(List<String> settings) throws IOException {
        final List<String> all = new ArrayList<>(List.of("port=0", "http-port=0", "data-dir=" + directory));
        all.addAll(settings);
        venue = new VenueProcess(VenueConfig.load(null, all));
        thread = Thread.ofPlatform().start(() -> {
            while (!isOver) {
                if (venue.poll() == 0) {
                    LockSupport.parkNanos(100_000);
                }
            }
        });
        if (settings.stream().noneMatch(setting -> setting.contains("blocked-status"))) {
            await("/api/v3/ticker/price");
            await("/fapi/v2/ticker/price");
        }
    }

    /** Until everything has been traded once, and so has a price. */
    private void await(String prices) throws IOException {
        final long untilNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        String body = "";
        while (!body.contains("price") || NO_PRICE.matcher(body).find()) {
            assertThat(System.nanoTime()).as("until there are prices: " + body).isLessThan(untilNs);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            try (InputStream answer = URI.create(url() + prices).toURL().openStream()) {
                body = new String(answer.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        isOver = true;
        thread.join();
        venue.close();
    }

    private String url() {
        return "http://127.0.0.1:" + venue.port();
    }

    private AccountReport check(int account, boolean placesOrder, String... cellSettings) throws IOException {
        return check(GatewayConfig.load(null, List.of("venue-url=" + url())), account, placesOrder, cellSettings);
    }

    /** Checks an account with this many shards, all on one instrument. */
    private AccountReport checkAt(String venueName, String instrument, int shards) throws IOException {
        final GatewayConfig config = GatewayConfig.load(
                null, List.of("venue-url=" + url(), "accounts=[{id=0,venue=" + venueName + ",api-key=paper}]"));

        return check(
                config,
                0,
                false,
                "instruments=[{id=0,venue=" + venueName + "," + instrument + "}]",
                IntStream.range(0, shards)
                        .mapToObj(id -> "{id=" + id + ",account=0,instrument=0," + LIMITS + "}")
                        .collect(Collectors.joining(",", "shards=[", "]")),
                "strategies=[]");
    }

    private AccountReport check(GatewayConfig config, int account, boolean placesOrder, String... cellSettings)
            throws IOException {
        final GatewayConfig.Account at = config.accounts().get(account);
        final AccountReport report = new AccountReport(at.id(), at.venue(), config.environment());
        try (AccountCheck check = new AccountCheck(config, at, CellConfig.load(null, List.of(cellSettings)), report)) {
            check.run(placesOrder);
        }
        return report;
    }

    @ParameterizedTest
    @ValueSource(ints = {SPOT, USDM})
    void shouldSayHowAnAccountIsSetAndThatTheCellFits(int account) throws IOException {
        final AccountReport report = check(account, false);
        assertThat(report.problems()).isEmpty();
        assertThat(AccountReport.text(List.of(report)))
                .contains("may trade          true")
                .contains("one-way")
                .contains("USDT")
                .contains("BTCUSDT")
                .contains("taker fee 0.0")
                .contains("The cell can trade here.")
                .doesNotContain("test order");
        assertThat(AccountReport.json(List.of(report)))
                .contains("\"canTrade\":true", "\"leastOrder\":\"", "\"problems\":[]");
    }

    @ParameterizedTest
    @ValueSource(ints = {SPOT, USDM})
    void shouldPlaceAnOrderAndCancelIt(int account) throws IOException {
        final AccountReport report = check(account, true);
        assertThat(report.problems()).isEmpty();
        assertThat(AccountReport.text(List.of(report))).contains("placed and cancelled: ");
        assertThat(check(account, false).warnings()).noneMatch(warning -> warning.contains("open order"));
    }

    @Test
    void shouldFindHedgeMode() throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            final URI dual = URI.create(
                    url() + "/fapi/v1/positionSide/dual?dualSidePosition=true&timestamp=" + System.currentTimeMillis());
            final HttpRequest request = HttpRequest.newBuilder(dual)
                    .header("X-MBX-APIKEY", "paper")
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .build();
            assertThat(client.send(request, HttpResponse.BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(200);
        }
        assertThat(check(USDM, false).problems()).singleElement().asString().contains("hedge mode", "one-way mode");
        assertThat(check(SPOT, false).problems()).isEmpty();
        final AccountReport hedged = check(USDM, true, HEDGED_CELL);
        assertThat(hedged.problems()).isEmpty();
        assertThat(AccountReport.text(List.of(hedged))).contains("placed and cancelled: ");
    }

    @Test
    void shouldFindHedgeModeShardsOnAOneWayAccount() throws IOException {
        assertThat(check(USDM, false, HEDGED_CELL).problems())
                .singleElement()
                .asString()
                .contains("Set the account to hedge mode");
    }

    @Test
    void shouldReportThePermissionsOfTheKeyNotOfTheAccount() throws Exception {
        assertThat(check(SPOT, false).warnings()).isEmpty();
        restartWith("restrictions={key-may-trade=false,key-may-withdraw=true,key-ip-restricted=false}");
        for (final AccountReport report :
                List.of(check(SPOT, false), check(USDM, false), checkAt("OKX_SPOT", "symbol=BTC-USDT", 1))) {
            assertThat(report.problems()).singleElement().asString().contains("the API key may not trade");
            assertThat(report.warnings())
                    .hasSize(2)
                    .anyMatch(each -> each.contains("may withdraw"))
                    .anyMatch(each -> each.contains("any IP address"));
        }
    }

    @Test
    void shouldFindCreditsTradingMode() throws Exception {
        restartWith("restrictions.usdm-credits-mode=true");
        assertThat(check(USDM, false).problems()).singleElement().asString().contains("Credits Trading Mode");
    }

    @Test
    void shouldFindThatOkxSpotModeHasNoDerivatives() throws Exception {
        assertThat(checkAt("OKX_SWAP", "symbol=BTC-USDT-SWAP", 1).problems()).isEmpty();
        try (HttpClient client = HttpClient.newHttpClient()) {
            final HttpRequest request = HttpRequest.newBuilder(URI.create(url() + "/api/v5/account/set-account-level"))
                    .header("OK-ACCESS-KEY", "paper")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"acctLv\":\"1\"}"))
                    .build();
            assertThat(client.send(request, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .contains("\"code\":\"0\"");
        }
        assertThat(checkAt("OKX_SWAP", "symbol=BTC-USDT-SWAP", 1).problems())
                .singleElement()
                .asString()
                .contains("Spot mode", "51010");
    }

    @Test
    void shouldFindAQuoteCurrencyThatTheRegionDoesNotAllow() throws Exception {
        restartWith("restrictions.okx-quote-currencies=[USDC,USDG]");
        assertThat(checkAt("OKX_SPOT", "symbol=BTC-USDT", 1).problems())
                .singleElement()
                .asString()
                .contains("in USDT", "[USDC, USDG]");
        assertThat(checkAt("OKX_SPOT", "symbol=BTC-USDT,quote=USDC", 1).problems())
                .isEmpty();
    }

    /** OKX allows 5 requests for fees in 2 seconds. */
    @Test
    void shouldReadTheFeesOfManyOkxShards() throws IOException {
        final AccountReport report = checkAt("OKX_SWAP", "symbol=BTC-USDT-SWAP", 7);
        assertThat(report.problems()).isEmpty();
        assertThat(AccountReport.text(List.of(report))).contains("maker fee 0.0002  taker fee 0.0005");
    }

    @Test
    void shouldExplainABlockedAddress() throws Exception {
        restartWith("restrictions.blocked-status=451");
        assertThatThrownBy(() -> check(SPOT, false))
                .hasMessageContaining("HTTP 451: the venue does not serve the region");
    }

    @Test
    void shouldFindLimitsThatLeaveNoRoomForAnOrder() throws IOException {
        final AccountReport report = check(USDM, false, "btc.max-order=0.0001", "eth.max-order-notional=1");
        assertThat(report.problems())
                .hasSize(2)
                .anyMatch(problem -> problem.contains("max-order 0.0001 is below the venue's minimum order quantity"))
                .anyMatch(problem ->
                        problem.contains("max-order-notional 1 is below the value of the venue's minimum order"));
    }

    /** The exchange's addresses are the test's own venue: nothing may ever arrive elsewhere. */
    @Test
    void shouldNotPlaceOrdersWhereMoneyIsReal() {
        final String orders = url().replace("http", "ws");
        final List<String> arguments = List.of(
                "check",
                "--live",
                "--set",
                "hosts.binance-spot.live={rest=\"" + url() + "\",orders=\"" + orders + "\"}",
                "--set",
                "accounts=[{id=0,venue=BINANCE_SPOT,api-key=a,key-file=\"" + directory.resolve("none") + "\"}]");
        assertThat(execute(arguments)).as("no such key").isEqualTo(1);
        final List<String> placing = new ArrayList<>(arguments);
        placing.add("--place");
        assertThat(execute(placing)).as("not done at all").isEqualTo(2);
    }

    @Test
    void shouldCheckTheCellOfTheDeploymentFile() throws IOException {
        final Path file = directory.resolve("lockstep.conf");
        final List<String> arguments =
                List.of("check", "--config", file.toString(), "--account", "0", "--set", "venue-url=" + url());
        for (final String symbol : List.of("ETHUSDT", "UNLISTEDUSDT")) {
            Files.writeString(
                    file,
                    "deployment.gateways { 1 = \"127.0.0.1:21110\" }\n"
                            + "cell { instruments=[{id=0,venue=BINANCE_SPOT,symbol=" + symbol
                            + "}], strategies=[], shards=[{id=0,account=0,instrument=0," + LIMITS + "}] }");
            assertThat(execute(arguments)).isEqualTo(symbol.equals("ETHUSDT") ? 0 : 1);
        }
    }

    @Test
    void shouldCompareTheCellsLimitsWithThoseOfTheAccount() throws IOException {
        final CellConfig.Limits limits =
                CellConfig.load(null, List.of(HEDGED_CELL)).shards().getFirst().limits();
        assertThat(CellFit.beyondAccountLimits(
                        limits, "BTC", "USDT", new AccountInspector.AccountLimits(Map.of("BTC", BigDecimal.ONE), 0)))
                .isEmpty();
        assertThat(CellFit.beyondAccountLimits(
                        limits,
                        "BTC",
                        "USDT",
                        new AccountInspector.AccountLimits(
                                Map.of("BTC", new BigDecimal("0.5"), "USDT", BigDecimal.TEN), 4)))
                .map(warning -> warning.replaceFirst(",.*account|$", ";"))
                .containsExactly(
                        "max-order is 1; 0.5 BTC in one order: lower it in cell.conf",
                        "max-order-notional is 100000; 10 USDT in one order: lower it in cell.conf",
                        "max-orders is 5; 4 open orders: lower it in cell.conf");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BYBIT_SPOT", "BYBIT_LINEAR"})
    void shouldCheckAnAccountAtBybit(String market) throws IOException {
        assertThat(AccountReport.text(List.of(checkAt(market, "symbol=BTCUSDT", 1))))
                .contains("taker fee 0.00", "The cell can trade here.")
                .doesNotContain("WARNING");
    }

    @Tag("long")
    @Test
    void shouldCertifyAndSaveTrafficThatReplays() throws IOException {
        final Path traffic = directory.resolve("traffic.jsonl");
        assertThat(execute(List.of("certify", "--set", "venue-url=" + url(), "--traffic", traffic.toString())))
                .isZero();
        assertThat(Traffic.replay(traffic).with(Verdict.HELD)).contains(Assumption.FILL, Assumption.BACKSTOP);
    }

    @Tag("long")
    @Test
    void shouldCertifyThroughAProtocolWithoutAMinimumOrderValue() throws IOException {
        final Path cell = Files.writeString(
                directory.resolve("okx.conf"),
                "cell { instruments=[{id=0,venue=OKX_SWAP,symbol=BTC-USDT-SWAP}], strategies=[], shards=[{id=0,account=0,instrument=0,"
                        + LIMITS + "}] }");
        final String line =
                "certify --set venue-url=%s --set accounts=[{id=0,venue=OKX_SWAP,api-key=o}] --cell %s --traffic %s"
                        .formatted(url(), cell, directory.resolve("okx.jsonl"));
        assertThat(execute(List.of(line.split(" ")))).isZero();
    }

    /** The exchange's addresses are the test's own venue. */
    @Test
    void shouldCertifyALiveAccountOnlyWithTheOptionAndWithinACap() throws IOException {
        final Path secret = Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("secret"), "s"), PosixFilePermissions.fromString("r--------"));
        final String live =
                "certify --set venue-environment=LIVE --set hosts.binance-spot.live={rest=\"%s\",orders=\"%s\"} --set accounts=[{id=0,venue=BINANCE_SPOT,api-key=a,key-file=\"%s\"}] "
                        .formatted(url(), url().replace("http", "ws"), secret);
        for (final String options :
                List.of("--max-amount 1000", "--live", "--live --max-amount 0", "--live --max-amount 1")) {
            assertThat(execute(List.of((live + options).split(" "))))
                    .as(options)
                    .isEqualTo(2);
        }
        assertThat(directory.resolve("venue-ledger.jsonl")).content().doesNotContain("clientOrderId");
    }

    private static int execute(List<String> arguments) {
        return new CommandLine(new AccountMain()).execute(arguments.toArray(String[]::new));
    }
}
