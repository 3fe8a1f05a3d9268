package io.lockstep.gatewayingress.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedProcessStatus.Unserved;
import io.lockstep.gatewayingress.feed.binance.BuiltInExchangeInfo;
import io.lockstep.process.NotThereYetException;
import io.lockstep.process.RetryDelay;
import io.lockstep.process.status.StatusServer;
import io.lockstep.process.wake.Bell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A feed's exchanges, against a local server with their trading rules. */
@Tag("slow")
final class CellSubscriptionsTest {
    private static final InstrumentKey BINANCE = new InstrumentKey(0, Venue.BINANCE_SPOT, "BTCUSDT");
    private static final InstrumentKey BYBIT = new InstrumentKey(1, Venue.BYBIT_SPOT, "BTCUSDT");
    private static final InstrumentKey OKX = new InstrumentKey(2, Venue.OKX_SPOT, "BTC-USDT");
    private static final String BYBIT_RULES = """
            {"retCode":0,"result":{"list":[{"symbol":"BTCUSDT","baseCoin":"BTC","quoteCoin":"USDT","status":"Trading",
            "tickSize":"0.1","basePrecision":"0.001"}]}}""";

    private record Response(int status, String body) {}

    @TempDir
    private Path bans;

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String url = "http://127.0.0.1:" + server.getAddress().getPort();

    /** By the start of the path. Other requests get no response. */
    private final Map<String, Response> responses = new ConcurrentHashMap<>();

    private final Map<Integer, MarketOrigin> published = new TreeMap<>();
    private volatile List<InstrumentKey> keys = List.of(OKX, BYBIT, BINANCE);
    private volatile String sources = "sources={bybit=\"%1$s\",okx=\"okx:%1$s\"}".formatted(url);

    CellSubscriptionsTest() throws IOException {
        responses.put(
                "/api/v3",
                new Response(200, new String(BuiltInExchangeInfo.body(Venue.BINANCE_SPOT), StandardCharsets.UTF_8)));
        responses.put("/v5", new Response(200, BYBIT_RULES));
        server.createContext("/", request -> {
            for (final Map.Entry<String, Response> each : responses.entrySet()) {
                if (request.getRequestURI().getPath().startsWith(each.getKey())) {
                    StatusServer.answer(request, each.getValue().status, "application/json", each.getValue().body);
                }
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private FeedConfig config(String source) {
        return FeedConfig.load(null, List.of("source=" + source, sources, "live.bans=" + bans));
    }

    private static FeedFactory.Opened open(FeedConfig config, String source, List<InstrumentKey> some)
            throws IOException {
        return FeedFactory.open(config, source, some, new MarketDataLog(), LiveListener.NONE, new Bell());
    }

    private CellSubscriptions subscribe(String source) throws IOException {
        return new CellSubscriptions(
                config(source),
                new CellSubscriptions.Inputs(() -> keys, Set::of, () -> config(source)),
                CellSubscriptionsTest::open);
    }

    private void awaitPublished(CellSubscriptions feed, InstrumentKey key) throws Exception {
        until(key.toString(), () -> {
            feed.drain(change -> {
                try (FeedFactory.Opened group = Objects.requireNonNull(change.opened())) {
                    group.instruments().forEach(each -> published.put(each.instrumentId(), change.origin()));
                }
            });
            return published.containsKey(key.instrumentId());
        });
    }

    private static void awaitReason(CellSubscriptions feed, InstrumentKey key, String reason) throws Exception {
        until(
                reason,
                () -> feed.unserved().stream()
                        .anyMatch(each -> each.instrument() == key.instrumentId()
                                && each.reason().contains(reason)));
    }

    private static void until(String description, Callable<Boolean> condition) throws Exception {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.call()) {
            assertThat(System.nanoTime()).as(description).isLessThan(deadlineNs);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    @Test
    void shouldPublishTheOthersWhileOneInstrumentIsUnreadable() throws Exception {
        final InstrumentKey announced = new InstrumentKey(3, Venue.BYBIT_SPOT, "NEWUSDT");
        keys = List.of(announced, BYBIT);
        responses.put("/v5", new Response(200, BYBIT_RULES.replace("[{", "[{\"symbol\":\"NEWUSDT\"},{")));
        try (CellSubscriptions feed = subscribe(url)) {
            awaitPublished(feed, BYBIT);
            awaitReason(feed, announced, "unsupported trading rules: NEWUSDT has no tickSize");

            responses.put("/v5", new Response(200, BYBIT_RULES.replace("BTC", "NEW")));
            awaitPublished(feed, announced);
            assertThat(feed.unserved()).isEmpty();
        }
    }

    @Test
    void shouldOpenOtherExchangesWhileOneHangsAndAnotherRejects() throws Exception {
        responses.put("/v5", new Response(451, "{}"));
        try (CellSubscriptions feed = subscribe(url)) {
            awaitPublished(feed, BINANCE);
            awaitReason(feed, BYBIT, "region");
            responses.put("/v5", new Response(200, BYBIT_RULES));
            awaitPublished(feed, BYBIT);

            assertThat(feed.unserved())
                    .containsExactly(new Unserved(2, "BTC-USDT", "OKX_SPOT", "waiting for the trading rules"));
            assertThat(feed.awaitedVenues()).containsExactly(Venue.OKX_SPOT);
        }
    }

    @Test
    void shouldNotApplyOneExchangesBanToAnotherAtTheSameHost() throws IOException {
        responses.put("/api/v3", new Response(418, "{}"));
        assertThatThrownBy(() -> open(config(url), url, List.of(BINANCE))).hasMessageContaining("418");
        assertThatThrownBy(() -> open(config(url), url, List.of(BINANCE))).hasMessageContaining("banned");

        try (FeedFactory.Opened other = open(config(url), "bybit:" + url, List.of(BYBIT))) {
            assertThat(other.instruments()).hasSize(1);
        }
    }

    @Test
    void shouldAddAnExchangeWithItsOwnOrigin() throws Exception {
        final String later = sources;
        sources = "sources={}";
        keys = List.of(BINANCE);
        try (CellSubscriptions feed = subscribe("synthetic")) {
            sources = later;
            keys = List.of(BINANCE, BYBIT);
            awaitPublished(feed, BYBIT);

            assertThat(published.values()).containsExactly(MarketOrigin.SYNTHETIC, MarketOrigin.PAPER_VENUE);
        }
    }

    @Test
    void shouldNameInstrumentsWithoutASourceOrAListing() throws Exception {
        final InstrumentKey typo = new InstrumentKey(3, Venue.BINANCE_SPOT, "BTCUSTD");
        sources = "sources={}";
        keys = List.of(BINANCE, BYBIT, typo);
        try (CellSubscriptions feed = subscribe(url)) {
            awaitReason(feed, BYBIT, "Set feed.sources.bybit");
            awaitReason(feed, typo, "check the instrument's symbol");
        }
        try (CellSubscriptions feed = subscribe("synthetic")) {
            awaitReason(feed, BYBIT, "Set feed.sources.bybit");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BYBIT_SPOT   | 200 | {"retCode":10016} | 2
            BYBIT_LINEAR | 200 | {"retCode":10006} | 2
            OKX_SWAP     | 200 | {"code":"50011"}  | 2
            OKX_SPOT     | 400 | {"code":"50004"}  | 2
            BYBIT_SPOT   | 403 | too frequent      | 2
            BINANCE_USDM | 403 | firewall          | 2
            BINANCE_SPOT | 200 | <html>            | 2
            BINANCE_USDM | 200 | {"symbols":[      | 2
            BINANCE_SPOT | 200 | {"code":-1008}    | 2
            BINANCE_SPOT | 404 | not found         | 2
            BINANCE_SPOT | 429 | {}                | 2
            BINANCE_SPOT | 503 | {}                | 1
            OKX_SPOT     | 520 | proxy error       | 1
            """)
    void shouldRetryAnErrorAtTheStart(Venue venue, int status, String body, int pauseSeconds) {
        responses.clear();
        responses.put("/", new Response(status, body));
        final String source = VenueRegistry.exchange(venue).name() + ":" + url;

        assertThatThrownBy(() -> open(config(url), source, List.of(new InstrumentKey(0, venue, "BTCUSDT"))))
                .isInstanceOfSatisfying(
                        NotThereYetException.class,
                        e -> assertThat(new RetryDelay().secondsAfter(e)).isEqualTo(pauseSeconds));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            synthetic       | sources.kraken=okx         | names must be among [binance, okx, bybit]
            synthetic       | sources.okx=bybit          | sources.okx must be okx or a URL
            synthetic       | sources.okx=127.0.0.1:1    | sources.okx must be okx or a URL
            binance:nowhere | sources={}                 | must have the form http://HOST:PORT
            file:missing    | sources={}                 | no exchangeInfo lists
            """)
    void shouldRejectInvalidSettings(String source, String setting, String message) {
        sources = setting;

        assertThatThrownBy(() -> subscribe(source))
                .isNotInstanceOf(NotThereYetException.class)
                .hasMessageContaining(message);
    }
}
