package io.lockstep.gatewayegress.venue.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedConfig;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.venue.VenueConfig;
import io.lockstep.venue.VenueProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A deployment's feed reads from the system that receives its orders. The two stand-ins differ in rules and prices. */
@Tag("slow")
final class OrderSystemTest {
    @TempDir
    private Path directory;

    @AutoClose
    private final TestLoop loop = new TestLoop();

    private VenueProcess start(String name, String... events) throws IOException {

        final VenueProcess venue = new VenueProcess(
                VenueConfig.load(null, List.of("port=0", "http-port=0", "data-dir=" + directory.resolve(name))));
        loop.add(venue::poll);
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (final String event : events) {
                final HttpRequest request = HttpRequest.newBuilder(
                                URI.create("http://127.0.0.1:" + venue.statusPort() + "/admin/event?" + event))
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build();
                final HttpResponse<String> response =
                        loop.call(() -> http.send(request, HttpResponse.BodyHandlers.ofString()));
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            }
        }
        return venue;
    }

    private Path deployment(String mode, Venue market, int livePort, int testnetPort) throws IOException {
        return Files.writeString(directory.resolve("lockstep.conf"), """
                deployment {
                  name = test, cell-identity = "00000000000000ab", mode = %s
                  members = ["127.0.0.1:21000"], gateways { 1 = "127.0.0.1:21110" }, feeds { 1 = "127.0.0.1:21101" }
                }
                gateway.accounts = [{ id = 0, venue = %s, api-key = a, key-file = b, passphrase-file = c }]
                network.servers.%s { live = "http://127.0.0.1:%d", testnet = "http://127.0.0.1:%d" }
                """.formatted(
                        mode, market, VenueRegistry.exchange(market).name(), livePort, testnetPort));
    }

    private FeedRig feed(Path deployment, Venue market) {
        final InstrumentKey key =
                new InstrumentKey(0, market, VenueRegistry.market(market).symbol("BTC", "USDT"));
        return new FeedRig(
                loop,
                FeedAdapter.of(market),
                VenueRegistry.exchange(market).name(),
                List.of(key),
                FeedConfig.load(deployment, List.of()).live());
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldTakeRulesAndPricesFromTheSystemOfItsMode(Venue market) throws IOException {
        try (VenueProcess live = start("live");
                VenueProcess testnet = start("testnet", "price-level=2", "quantity-step=0.005&symbol=usdm:BTCUSDT");
                FeedRig ofLive = feed(deployment("live", market, live.port(), testnet.port()), market);
                FeedRig ofTestnet = feed(deployment("testnet", market, live.port(), testnet.port()), market)) {
            final GatewayConfig gateway = GatewayConfig.load(directory.resolve("lockstep.conf"), List.of());

            assertThat(gateway.hosts(gateway.accounts().getFirst()).orders()).hasPort(testnet.port());
            assertThat(ofLive.opened.instruments().getFirst().quantityStepLots())
                    .isEqualTo(1);
            assertThat(ofTestnet.opened.instruments().getFirst().quantityStepLots())
                    .isEqualTo(5);
            loop.await(
                    "the testnet's higher price",
                    () -> ofTestnet.quote().bidTicks() > ofLive.quote().bidTicks() * 101 / 100);
        }
    }

    @Test
    void shouldAskForTheDemoRulesOnAHostThatBothSystemsShare() throws IOException {
        final List<Boolean> areDemo = new CopyOnWriteArrayList<>();
        final HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", request -> {
                    try (request) {
                        areDemo.add("1".equals(request.getRequestHeaders().getFirst("x-simulated-trading")));
                        request.sendResponseHeaders(200, 0);
                        request.getResponseBody()
                                .write("{\"code\":\"0\",\"data\":[]}".getBytes(StandardCharsets.UTF_8));
                    }
                });
        server.start();
        try {
            final int port = server.getAddress().getPort();
            feed(deployment("live", Venue.OKX_SWAP, port, port), Venue.OKX_SWAP).close();
            feed(deployment("testnet", Venue.OKX_SWAP, port, port), Venue.OKX_SWAP)
                    .close();
        } finally {
            server.stop(0);
        }
        assertThat(areDemo).containsExactly(false, true);
    }

    @ParameterizedTest
    @CsvSource({"keys-expire-in=86400, true", "keys-expire-in=0, false"})
    void shouldSeeASpotDelistingAndDeliverPricesEvenIfTheKeyIsRejected(String keyEvent, boolean isSeen)
            throws IOException {
        try (VenueProcess live = start("live", "delist-in=86400&symbol=spot:BTCUSDT", keyEvent);
                FeedRig feed =
                        feed(deployment("live", Venue.BINANCE_SPOT, live.port(), live.port()), Venue.BINANCE_SPOT)) {
            assertThat(feed.opened.instruments().getFirst().terms().expiryNs() > 0)
                    .isEqualTo(isSeen);
            assertThat(feed.quote().bidTicks()).isPositive();
        }
    }
}
