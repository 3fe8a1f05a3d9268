package io.lockstep.cell.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.UnservedInstruments;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.gatewayingress.record.RecordConfig;
import io.lockstep.gatewayingress.record.RecordProcess;
import io.lockstep.process.HostPort;
import io.lockstep.process.NotThereYetException;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusServer;
import io.lockstep.services.ExtremeInstrument;
import io.lockstep.venue.VenueConfig;
import io.lockstep.venue.VenueProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An exchange lists BTC, and the coin NEW with one fault. test_pepe.py runs whole cells on such lists. */
@Tag("slow")
@Timeout(120)
final class UnsupportedPairsTest {
    @TempDir
    private Path directory;

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private volatile int status = 200;
    private volatile String list = "";

    UnsupportedPairsTest() throws IOException {
        server.createContext("/", request -> {
            final String path = request.getRequestURI().getPath();
            final String body = path.endsWith("fundingInfo") ? "[]" : list;
            StatusServer.answer(request, status, "application/json", body);
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String source(Venue venue) {
        return VenueRegistry.exchange(venue).name() + ":http://127.0.0.1:"
                + server.getAddress().getPort();
    }

    private String init(Venue venue) {
        return Cli.run(
                        new InitMain(),
                        directory.toString(),
                        "--strategy=momentum",
                        "--pairs=BTC/USDT:USDT,NEW/USDT:USDT",
                        "--exchange=" + source(venue))
                .expect(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        BINANCE_USDM | NEW              | OLD              | true  | not listed by source binance
        BINANCE_USDM | "filters"        | "pending"        | true  | NEWUSDT has no
        BINANCE_USDM | "0.85"           | "1.2"            | true  | NEWUSDT has a multiplierDown that is not below 1
        OKX_SWAP     | NEW              | OLD              | true  | not listed by source okx
        OKX_SWAP     | "linear"         | ""               | true  | NEW-USDT-SWAP has no ctType
        OKX_SWAP     | "ctValCcy":"NEW" | "ctValCcy":"OLD" | true  | NEW-USDT-SWAP has contracts of OLD, but its underlying
        OKX_SWAP     | "ctMult":"1"     | "ctMult":"3"     | false | NEW-USDT-SWAP has contracts of 0.03 NEW, but the paper venue
        BYBIT_LINEAR | NEW              | OLD              | true  | not listed by source bybit
        BYBIT_LINEAR | "tickSize"       | "pending"        | true  | NEWUSDT has no
        BYBIT_LINEAR | LinearPerpetual  | LinearFutures    | true  | NEWUSDT has the contract type LinearFutures
        """)
    void shouldNameThePairAtOnce(Venue venue, String good, String bad, boolean failsRecord, String reason)
            throws IOException {
        final ExtremeInstrument btc = ExtremeInstrument.of(venue).getFirst();
        final String symbol = btc.symbol().replace("BTC", "NEW");
        list = ExtremeInstrument.response(
                venue, List.of(btc.entry().replace("BTC", "NEW").replace(good, bad), btc.entry()));

        assertThat(init(venue).lines().filter(line -> line.startsWith("warning")))
                .singleElement()
                .asString()
                .contains(symbol + " of " + venue + " cannot be traded", reason, "remove it from its strategy");

        final List<CellConfig.Instrument> instruments = CellConfig.instruments(directory.resolve("lockstep.conf"));
        assertThat(PairCheck.lines(Deployment.load(directory.resolve("lockstep.conf")), instruments))
                .singleElement()
                .asString()
                .contains(symbol, reason);
        final UnservedInstruments unserved =
                new UnservedInstruments(List.of(unlisted(symbol, venue)), List.of(paperVenueStatus()));
        assertThat(unserved.refused(instruments).values())
                .singleElement()
                .asString()
                .contains(reason);
        assertThat(unserved.lines()).singleElement().asString().contains(symbol, reason);

        record(venue, "BTC/USDT:USDT", "NEW/USDT:USDT");
        if (failsRecord) {
            assertThatThrownBy(() -> record(venue, "NEW/USDT:USDT"))
                    .isNotInstanceOf(NotThereYetException.class)
                    .hasMessageContainingAll(symbol, reason, "--symbols");
        }
    }

    private static String unlisted(String symbol, Venue venue) {
        return "{\"unserved\":[{\"instrument\":1,\"symbol\":\"%s\",\"venue\":\"%s\",\"reason\":\"%sX\"}]}"
                .formatted(symbol, venue, Refusals.UNLISTED);
    }

    private String paperVenueStatus() throws IOException {
        final VenueConfig config =
                VenueConfig.load(directory.resolve("lockstep.conf"), List.of("port=0", "http-port=0"));
        try (VenueProcess venue = new VenueProcess(config);
                StatusClient http = new StatusClient(Duration.ofSeconds(30))) {
            String page = "";
            while (!page.contains("\"open\":true") && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
                venue.poll();
                page = http.page(new HostPort("127.0.0.1", venue.statusPort()), "/status")
                        .orElse("");
            }
            return page;
        }
    }

    private void record(Venue venue, String... pairs) throws IOException {
        new RecordProcess(RecordConfig.load(
                        null,
                        List.of(
                                "source=" + source(venue),
                                "symbols=[\"" + String.join("\",\"", pairs) + "\"]",
                                "to=" + directory.resolve("recording"),
                                "live.bans=" + directory.resolve("bans"))))
                .close();
    }

    @Test
    void shouldCreateTheCellWhileTheExchangeIsDown() {
        status = 503;
        assertThat(init(Venue.OKX_SWAP)).contains("were not checked", "503", "created ");
    }

    @Test
    void shouldWaitOnlyForAPaperVenueThatHasNotReopened() {
        final List<String> feeds = List.of(unlisted("NEWUSDT", Venue.BYBIT_SPOT));
        final List<CellConfig.Instrument> listed = List.of(new CellConfig.Instrument(1, Venue.BYBIT_SPOT, "NEWUSDT"));
        final List<CellConfig.Instrument> corrected =
                List.of(new CellConfig.Instrument(1, Venue.BYBIT_SPOT, "BTCUSDT"));

        assertThat(new UnservedInstruments(feeds, List.of()).refused(listed))
                .isEqualTo(Map.of(1, Refusals.UNLISTED + "X"));
        assertThat(new UnservedInstruments(feeds, List.of()).refused(corrected)).isEmpty();
        for (final String venue : List.of("", "{\"markets\":[{\"open\":true}]}")) {
            assertThat(new UnservedInstruments(feeds, List.of(venue)).refused(listed))
                    .isEmpty();
        }
    }
}
