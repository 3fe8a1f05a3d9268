package io.lockstep.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.process.net.Download;
import io.lockstep.process.net.Failure;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.RestLink;
import io.lockstep.process.net.Route;
import io.lockstep.process.net.WebSocketLink;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A paper venue with a market for each exchange, over sockets. */
@Tag("slow")
final class SeveralExchangesTest {
    private static final String BINANCE = "/fapi/v1/premiumIndex?symbol=BTCUSDT";
    private static final String BYBIT = "/v5/market/tickers?category=linear&symbol=BTCUSDT";
    private static final String OKX = "/api/v5/public/instruments?instType=SWAP";

    @TempDir
    private Path directory;

    private @Nullable Path deployment;

    private VenueConfig config(String... settings) {
        return VenueConfig.load(
                deployment,
                Stream.concat(
                                Stream.of(
                                        "port=0",
                                        "http-port=0",
                                        "data-dir=" + directory,
                                        "live.bans=" + directory.resolve("bans")),
                                Stream.of(settings))
                        .toList());
    }

    private final class Running implements AutoCloseable {
        private final VenueProcess process;
        private final HttpClient http = HttpClient.newHttpClient();
        private final CompletableFuture<Void> loop;
        private volatile boolean isStopping;

        Running(String... settings) throws IOException {
            process = new VenueProcess(config(settings));
            loop = CompletableFuture.runAsync(this::run, task -> new Thread(task).start());
        }

        private void run() {
            final IdleStrategy idle = process.idle();
            while (!isStopping) {
                idle.idle(process.poll());
            }
        }

        String get(String path) throws Exception {
            return send("GET", process.port(), path);
        }

        WebSocket connect(String path) throws Exception {
            return http.newWebSocketBuilder()
                    .buildAsync(URI.create("ws://127.0.0.1:" + process.port() + path), new WebSocket.Listener() {})
                    .get(30, TimeUnit.SECONDS);
        }

        void openAccounts() throws Exception {
            get("/api/v3/account?recvWindow=60000&timestamp=" + System.currentTimeMillis());
            get("/v5/account/wallet-balance?accountType=UNIFIED");
        }

        String admin(String method, String path) throws Exception {
            return send(method, process.statusPort(), path);
        }

        private String send(String method, int port, String path) throws Exception {
            return http.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                    .headers(
                                            "X-MBX-APIKEY",
                                            "paper",
                                            "X-BAPI-API-KEY",
                                            "paper",
                                            "X-BAPI-SIGN",
                                            "unchecked",
                                            "X-BAPI-RECV-WINDOW",
                                            "60000",
                                            "X-BAPI-TIMESTAMP",
                                            Long.toString(System.currentTimeMillis()))
                                    .timeout(Duration.ofSeconds(30))
                                    .method(method, HttpRequest.BodyPublishers.noBody())
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }

        void await(String path, String text) throws Exception {
            until(text + " in " + path, () -> get(path).contains(text));
        }

        @Override
        public void close() {
            isStopping = true;
            loop.orTimeout(30, TimeUnit.SECONDS).join();
            http.shutdownNow();
            process.close();
        }
    }

    private static void until(String description, Callable<Boolean> condition) throws Exception {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.call()) {
            assertThat(System.nanoTime()).as(description).isLessThan(deadlineNs);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    @Test
    void shouldKeepWalletsFaultsFundingAndMaintenanceApart() throws Exception {
        try (Running venue = new Running("speed=5", "exchanges={binance{},bybit{balances.USDT=100}}")) {
            venue.openAccounts();
            assertThat(venue.admin("POST", "/admin/deposit?amount=5&asset=USDT"))
                    .contains("[binance, bybit]", "exchange=NAME");
            assertThat(venue.admin("POST", "/admin/deposit?amount=5&exchange=bybit&asset=USDT"))
                    .contains("\"balance\":\"105");
            assertThat(venue.admin("GET", "/admin/ledger?exchange=binance")).doesNotContain("\"105");
            assertThat(venue.admin("GET", "/admin/ledger")).contains("\"105", "\"exchange\":\"bybit\"");
            assertThat(venue.admin("GET", "/admin/ledger?exchange=okx")).contains("must be one of [binance, bybit]");

            assertThat(venue.admin("POST", "/admin/faults?exchange=bybit&event-dropped=777"))
                    .contains("777");
            assertThat(venue.admin("GET", "/admin/faults?exchange=binance")).doesNotContain("777");

            venue.admin("POST", "/admin/event?funding-in=0&exchange=binance");
            venue.await("/fapi/v1/fundingRate?symbol=BTCUSDT", "fundingTime");

            venue.admin("POST", "/admin/event?maintenance=on&exchange=bybit");
            assertThat(venue.get(BYBIT)).contains("Under maintenance");
            assertThat(venue.get(BINANCE)).contains("markPrice");
        }
    }

    @Test
    void shouldAddAnExchangeAndReopenOnlyItsMarket() throws Exception {
        try (Running venue = new Running("exchanges={binance{}}")) {
            final OpenMarket first = venue.process.markets().slots().getFirst().market();
            assertThat(venue.get(OKX)).contains("Add it to venue.exchanges");

            venue.process.markets().update(config("exchanges={binance{},okx{}}"));
            venue.await(OKX, "BTC-USDT-SWAP");
            venue.process.markets().update(config("exchanges={binance{},okx.source=\"synthetic:SOLUSDT\"}"));
            venue.await(OKX, "SOL-USDT-SWAP");

            assertThat(venue.process.markets().slots().getFirst().market()).isSameAs(first);
            assertThat(venue.get("/fapi/v1/exchangeInfo")).doesNotContain("SOL");
        }
    }

    /** Writes a deployment file with BTCUSDT at each of these markets. */
    private void deploy(String... venues) throws IOException {
        final StringBuilder text = new StringBuilder("""
            deployment { members = ["127.0.0.1:20000"], paper-venue = "127.0.0.1:20100", cell-identity = "0000000000000001" }
            cell { instruments = [], shards = [], strategies = [] }
            """);
        for (int id = 0; id < venues.length; id++) {
            text.append("cell.instruments += { id = " + id + ", venue = " + venues[id] + ", symbol = BTCUSDT }\n");
        }
        deployment = Files.writeString(directory.resolve("lockstep.conf"), text);
    }

    @Test
    void shouldServeAllProtocolsOfADeploymentUntilTheirExchangeIsAdded() throws Exception {
        deploy("BINANCE_USDM");
        try (Running venue = new Running()) {
            // These come first, because the client would reuse the connection of an earlier request.
            final WebSocket okx = venue.connect("/ws/v5/public");
            final WebSocket bybit = venue.connect("/v5/public/linear");
            venue.await(BYBIT, "BTCUSDT");
            assertThat(venue.get(OKX)).contains("BTC-USDT-SWAP");
            venue.openAccounts();
            assertThat(venue.admin("POST", "/admin/deposit?amount=5&asset=USDT"))
                    .contains("1000005");
            final String wallet = "/v5/account/wallet-balance?accountType=UNIFIED";
            assertThat(venue.get(wallet)).contains("1000005");

            deploy("BINANCE_USDM", "BYBIT_LINEAR");
            venue.process.markets().update(config());

            until("the stand-in has disconnected Bybit's client", bybit::isInputClosed);
            venue.await(BYBIT, "BTCUSDT");
            assertThat(venue.get(wallet)).contains("1000000").doesNotContain("1000005");
            assertThat(okx.isInputClosed()).isFalse();
        }
    }

    @Test
    void shouldGiveNoStandInToAFeedOrAGateway() throws Exception {
        deploy("BINANCE_USDM");
        final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        final Mailbox mailbox = new Mailbox(16);
        final List<Integer> statuses = new CopyOnWriteArrayList<>();
        try (Running venue = new Running()) {
            final String address = "://127.0.0.1:" + venue.process.port();
            Download.start(
                    group,
                    Route.direct(),
                    URI.create("http" + address + OKX),
                    Map.of(),
                    answer -> statuses.add(answer.failure().status()));
            try (RestLink rest = new RestLink(URI.create("http" + address), Route.direct(), mailbox, group);
                    WebSocketLink _ = new WebSocketLink(
                            group,
                            URI.create("ws" + address + "/ws/v5/private"),
                            mailbox,
                            new WebSocketLink.Listener() {
                                @Override
                                public void onOpened() {
                                    statuses.add(101);
                                }

                                @Override
                                public void onFailed(Failure failure) {
                                    statuses.add(failure.status());
                                }

                                @Override
                                public void onText(byte[] text) {}

                                @Override
                                public void onClosed() {}
                            })) {
                rest.get(BYBIT, Map.of(), (status, _, _) -> statuses.add(status));
                until("three responses", () -> mailbox.drain(16) == 0 && statuses.size() >= 3);
            }
            assertThat(statuses).containsOnly(503);
        } finally {
            group.shutdownGracefully(0, 0, TimeUnit.SECONDS).await(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void shouldKeepGeneratedPricesUntilARestart() throws Exception {
        try (Running venue = new Running("exchanges={binance{}}")) {
            final MarketSlot slot = venue.process.markets().slots().getFirst();
            final OpenMarket first = slot.market();

            slot.update("binance", config("source=\"http://127.0.0.1:1\"", "symbols=[\"spot:ETHUSDT\"]"));
            slot.reopenIfOutdated();

            assertThat(slot.market()).isSameAs(first);
            assertThat(slot.source()).startsWith("synthetic");
        }
    }

    @Test
    void shouldLeaveASingleMarketsLedgerWithTheFirstExchange() throws Exception {
        final String deposit = "/admin/deposit?amount=1&asset=USDT&exchange=";
        try (Running venue = new Running()) {
            venue.openAccounts();
            assertThat(venue.admin("POST", deposit + "bybit")).contains("1000001");
        }
        try (Running venue = new Running("exchanges={binance{},bybit{}}", "first-exchange=bybit")) {
            venue.openAccounts();
            assertThat(venue.admin("POST", deposit + "bybit")).contains("1000002");
            assertThat(venue.admin("POST", deposit + "binance")).contains("1000001");
        }
        try (Running venue = new Running("exchanges={binance{}}", "first-exchange=binance")) {
            venue.openAccounts();
            assertThat(venue.admin("POST", deposit + "binance")).contains("1000002");
        }
    }

    @Test
    void shouldServeOneExchangeWhileAnotherHangsAndAThirdIsDown() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Running exchange =
                        new Running("data-dir=" + directory.resolve("source"), "exchanges={okx{},bybit{}}")) {
            exchange.admin("POST", "/admin/event?maintenance=on&exchange=okx");
            final String url = "http://127.0.0.1:" + exchange.process.port();
            try (Running venue = new Running(
                    "exchanges.binance.source=http://127.0.0.1:" + silent.getLocalPort(),
                    "exchanges.okx.source=okx:" + url,
                    "exchanges.bybit.source=bybit:" + url)) {
                venue.await(BYBIT, "BTCUSDT");
                venue.await(OKX, "503");
                exchange.admin("POST", "/admin/event?maintenance=off");
                venue.await(OKX, "\"ctVal\":\"0.01\"");

                assertThat(venue.get(BINANCE)).contains("the market is opening");
                assertThat(venue.admin("GET", "/status")).contains("\"open\":false");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exchanges.kraken.seed=1 | must be one of [binance, okx, bybit]
            first-exchange=OKX      | must be one of [binance, okx, bybit]
            exchanges.okx.sead=1    | exchanges.okx: unknown settings
            exchanges.okx.port=1    | Set venue.port instead
            exchanges.okx.start=now | exchanges.okx: start must be
            """)
    void shouldRejectAnInvalidEntry(String setting, String message) {
        assertThatThrownBy(() -> config(setting)).hasMessageContaining(message);
    }
}
