package io.lockstep.gatewayingress.feed.bybit;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.MarketDataSanity;
import io.lockstep.gatewayingress.feed.SnapshotRequests;
import io.lockstep.gatewayingress.feed.Symbols;
import io.lockstep.gatewayingress.feed.TestData;
import io.lockstep.gatewayingress.feed.protocol.DropReason;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

final class BybitProtocolTest {
    static final String TICKER = frame(
            "tickers",
            "snapshot",
            "{'markPrice':'100.5','indexPrice':'101','fundingRate':'-0.0002','nextFundingTime':'9'}");

    private final List<String> calls = new ArrayList<>();
    private final MarketData out = (MarketData) Proxy.newProxyInstance(
            MarketData.class.getClassLoader(),
            new Class<?>[] {MarketData.class},
            (_, method, arguments) -> calls.add(method.getName() + Arrays.toString(arguments)));
    private final BybitProtocol protocol = connected("BTCUSDT", out, _ -> calls.add("resubscribe"));

    static BybitProtocol connected(String symbol, MarketData out, SnapshotRequests requests) {
        final FeedInstrument rules = new FeedInstrument(
                0,
                Venue.BYBIT_LINEAR,
                InstrumentKind.LINEAR_PERPETUAL,
                symbol,
                "BTC",
                "USDT",
                -4,
                -6,
                1,
                1,
                1,
                1_000,
                0,
                FeedTerms.perpetual("USDT"));
        final BybitProtocol protocol = new BybitProtocol(List.of(rules), FeedSettings.STANDARD, out, requests);
        protocol.onConnected(Venue.BYBIT_LINEAR, 1);
        return protocol;
    }

    static DropReason send(BybitProtocol protocol, String frame) {
        final byte[] bytes = frame.getBytes(StandardCharsets.ISO_8859_1);
        return protocol.onFrame(FrameKind.STREAM, Venue.BYBIT_LINEAR, "", bytes, bytes.length, 1);
    }

    private static String frame(String topic, String type, String data) {
        return "{'topic':'%s.BTCUSDT','type':'%s','data':%s}"
                .formatted(topic, type, data)
                .replace('\'', '"');
    }

    static String book(String type, int id, String bid) {
        return frame(
                "orderbook.200",
                type,
                "{'b':[['%s','1']],'a':[['101','2']],'u':%d,'seq':%d}".formatted(bid, id, 10 * id));
    }

    static String trade(String id, int timeMs) {
        return frame(
                "publicTrade", "snapshot", "[{'T':%d,'S':'Sell','v':'1','p':'100','i':'%s'}]".formatted(timeMs, id));
    }

    private List<String> after(String pattern, String... frames) {
        Stream.of(frames).forEach(frame -> send(protocol, frame));
        return calls.stream()
                .filter(call -> call.matches("(" + pattern + ").*"))
                .toList();
    }

    @Test
    void shouldSkipADuplicateAndResubscribeAfterAGap() {
        assertThat(after(
                        "depthBegin|resubscribe",
                        book("snapshot", 5, "100"),
                        book("delta", 6, "99"),
                        book("delta", 6, "99"),
                        book("delta", 8, "98"),
                        book("delta", 9, "97")))
                .containsExactly("depthBegin[1, 0, 50, true]", "depthBegin[1, 0, 60, false]", "resubscribe");
    }

    @Test
    void shouldReplaceTheBookAfterARestartOfTheService() {
        assertThat(after("depthBegin", book("snapshot", 5, "100"), book("delta", 1, "99"), book("delta", 2, "98")))
                .endsWith("depthBegin[1, 0, 10, true]", "depthBegin[1, 0, 20, false]");
    }

    @Test
    void shouldNumberTradesWithUnorderedIdsAndDropDuplicates() {
        assertThat(after("trade", trade("f", 7), trade("a", 7), trade("f", 7), trade("c", 8), trade("a", 7)))
                .map(call -> call.split(", ", -1)[3])
                .containsExactly("700000", "700001", "800000");
    }

    @Test
    void shouldMergeTickerDeltas() {
        assertThat(after("mark", TICKER, frame("tickers", "delta", "{'markPrice':'102'}")))
                .containsExactly(
                        "mark[1, 0, 1005000, 1010000, -200000, 9000000]",
                        "mark[1, 0, 1020000, 1010000, -200000, 9000000]");
    }

    @Test
    void shouldFollowARecordedBookWithoutAGap() throws IOException {
        final BybitProtocol recorded = connected("XRPUSDT", new MarketDataSanity(), _ -> calls.add("resubscribe"));
        try (ZipInputStream zip = new ZipInputStream(
                Files.newInputStream(TestData.file("recordings/bybit/2024-12-01_XRPUSDT_ob500.data.zip")))) {
            zip.getNextEntry();
            assertThat(new String(zip.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .map(line -> send(recorded, line)))
                    .hasSizeGreaterThan(40)
                    .containsOnly(DropReason.NONE);
        }
        assertThat(calls).doesNotContain("resubscribe");
    }

    /** The files also have frames of the APIs before v5, which must be dropped. */
    @Test
    void shouldParseThePublicSamples() throws IOException {
        final List<String> frames =
                new ArrayList<>(Files.readAllLines(TestData.file("fixtures/tardis-node/bybit.jsonl")));
        frames.addAll(Files.readAllLines(TestData.file("fixtures/tardis-node/bybit-spot.jsonl")));
        for (final String name : List.of("orderbook_snapshot", "orderbook_delta", "ticker_linear", "public_trade")) {
            frames.add(Files.readString(TestData.file("fixtures/nautilus/bybit/ws_" + name + ".json"))
                    .replace("trade.linear", "publicTrade"));
        }
        int used = 0;
        for (final String frame : frames) {
            final Matcher topic = Pattern.compile("\"(?:orderbook\\.\\d+|publicTrade|tickers)\\.(\\w+)\"")
                    .matcher(frame);
            if (topic.find()) {
                final BybitProtocol fresh = connected(topic.group(1), new MarketDataSanity(), _ -> {});
                final DropReason reason = send(fresh, frame);
                assertThat(reason).as(frame).isIn(DropReason.NONE, DropReason.UNUSED_STREAM);
                used += reason == DropReason.NONE ? 1 : 0;
            } else {
                assertThat(send(protocol, frame)).as(frame).isNotEqualTo(DropReason.NONE);
            }
        }
        assertThat(used).isGreaterThanOrEqualTo(14);
    }

    @Test
    void shouldParseTheSampleTradingRules() throws IOException {
        final List<FeedInstrument> rules = InstrumentsInfo.load(
                Symbols.parse(List.of("BTCUSDT", "NONEUSDT"), List.of(Venue.BYBIT_SPOT, Venue.BYBIT_LINEAR)),
                (venue, _) -> Files.readAllBytes(TestData.file(
                        "fixtures/nautilus/bybit/http_get_instruments_" + Symbols.market(venue) + ".json")));
        assertThat(rules)
                .map(each -> List.of(
                        each.priceStepTicks(),
                        each.minQuantityLots(),
                        each.minNotionalUnits(),
                        each.filters().marketOrders().maxLots()))
                .containsExactly(List.of(1L, 10L, 1_000_000_000L, 0L), List.of(5L, 1L, 500_000_000L, 50_000L));
    }
}
