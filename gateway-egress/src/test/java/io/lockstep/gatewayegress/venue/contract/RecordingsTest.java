package io.lockstep.gatewayegress.venue.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.gatewayingress.record.RecordConfig;
import io.lockstep.gatewayingress.record.RecordProcess;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records every exchange's protocol from the paper venue. */
@Tag("slow")
final class RecordingsTest {
    @TempDir
    private Path directory;

    /** Collects each instrument's calls by its id, without the states of connections. */
    private static MarketData collector(Map<Object, List<String>> calls) {
        final AtomicReference<Object> id = new AtomicReference<>();
        return (MarketData) Proxy.newProxyInstance(
                MarketData.class.getClassLoader(), new Class<?>[] {MarketData.class}, (_, method, values) -> {
                    if (!method.getName().equals("feedState")) {
                        if (values != null && values[1] instanceof Integer) {
                            id.set(values[1]);
                        }
                        calls.computeIfAbsent(id.get(), _ -> new ArrayList<>())
                                .add(method.getName() + Arrays.toString(values));
                    }
                    return null;
                });
    }

    private static long having(Map<Object, List<String>> calls, String name) {
        return calls.values().stream()
                .filter(each -> each.stream().anyMatch(call -> call.startsWith(name)))
                .count();
    }

    @Test
    void shouldPlayWhatTheFeedsHavePublished() throws IOException {
        final Path folder = directory.resolve("recording");
        final Map<Object, List<String>> live = new HashMap<>();
        try (TestVenue venue = TestVenue.paper(directory);
                TestLoop loop = new TestLoop()) {
            loop.add(venue::poll);
            final String sources = VenueRegistry.names().stream()
                    .map(name -> name + ":" + venue.url())
                    .collect(Collectors.joining(","));
            final RecordConfig config = RecordConfig.load(
                    null, List.of("source=" + sources, "symbols=[BTCUSDT]", "to=" + folder, "live.bans=" + directory));
            try (RecordProcess recorder = loop.call(() -> new RecordProcess(config, collector(live)))) {
                loop.add(recorder::poll);
                final int exchanges = VenueRegistry.EXCHANGES.size();
                loop.await(
                        "books, trades and marks",
                        () -> having(live, "depthEnd") == 2L * exchanges
                                && having(live, "trade") == 2L * exchanges
                                && having(live, "mark") == exchanges);
            }
        }

        final Map<Object, List<String>> played = new HashMap<>();
        for (final Exchange exchange : VenueRegistry.EXCHANGES) {
            play("file:" + folder, exchange, collector(played));
        }
        assertThat(played).isEqualTo(live);
        assertPlaysAtThePaperVenue("source=file:" + folder);
    }

    private void assertPlaysAtThePaperVenue(String source) throws IOException {
        assertThatThrownBy(() -> TestVenue.paper(directory.resolve("single"), source))
                .hasMessageContaining("venue.exchanges");
        try (TestVenue venue = TestVenue.paper(
                        directory.resolve("several"), source, "start=listener", "exchanges={okx {}, bybit {}}");
                TestLoop loop = new TestLoop()) {
            loop.add(venue::poll);
            for (final Venue market : List.of(Venue.OKX_SWAP, Venue.BYBIT_SPOT)) {
                final InstrumentKey key = new InstrumentKey(
                        0, market, VenueRegistry.market(market).symbol("BTC", "USDT"));
                try (FeedRig feed =
                        new FeedRig(loop, FeedAdapter.of(market), venue.url().toString(), List.of(key))) {
                    feed.awaitSynced();
                }
            }
        }
    }

    private static void play(String source, Exchange exchange, MarketData to) throws IOException {
        final List<InstrumentKey> keys = FeedFactory.instruments(source).stream()
                .filter(key -> exchange.venues().contains(key.venue()))
                .toList();
        final FeedProtocol<?> protocol =
                FeedAdapter.playback(FeedFactory.rules(source, keys), FeedSettings.STANDARD, to);
        protocol.venues().forEach(venue -> protocol.onConnected(venue, 0));
        try (FrameSource frames = FeedFactory.frames(source, 0)) {
            while (frames.next()) {
                protocol.onFrame(frames);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"OKX_SWAP, BTC-USDT-SWAP", "BYBIT_LINEAR, BTCUSDT"})
    void shouldGetASnapshotForANewDaysFile(Venue market, String symbol) throws IOException {
        try (TestVenue venue = TestVenue.paper(directory);
                TestLoop loop = new TestLoop()) {
            loop.add(venue::poll);
            try (FeedRig feed = new FeedRig(
                    loop,
                    FeedAdapter.of(market),
                    venue.url().toString(),
                    List.of(new InstrumentKey(0, market, symbol)))) {
                feed.awaitSynced();
                feed.events.clear();
                feed.opened.feed().renewBooks();

                loop.await("a snapshot", () -> feed.events.contains("snapshot"));
            }
        }
    }
}
