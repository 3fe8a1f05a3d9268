package io.lockstep.gatewayingress.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.binance.BinanceProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.log.LogWriter;
import io.lockstep.process.status.StatusJson;
import io.prometheus.client.CollectorRegistry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Test;

final class FeedMetricsTest {
    private final LogWriter writer = new LogWriter(1, 1, 64);
    private final MarketDataWriter market = new MarketDataWriter(writer);
    private final BinanceProtocol protocol =
            new BinanceProtocol(BuiltInInstruments.all(), FeedSettings.STANDARD, new MarketDataLog(), _ -> {});

    @Test
    void whatNoDocumentHasIsCountedByMessageAndField() {
        final byte[] frame =
                ("{\"stream\":\"btcusdt@trade\",\"data\":{\"e\":\"trade\",\"s\":\"BTCUSDT\",\"t\":1,\"p\":\"1.00\","
                                + "\"q\":\"1\",\"m\":true,\"venueSays\":1}}")
                        .getBytes(StandardCharsets.US_ASCII);
        protocol.onConnected(Venue.BINANCE_SPOT, 1);
        for (int i = 0; i < 3; i++) {
            protocol.onFrame(FrameKind.STREAM, Venue.BINANCE_SPOT, "", frame, frame.length, 1);
        }
        final CollectorRegistry registry = FeedMetrics.registry(
                List.of(protocol),
                market,
                writer,
                new CountersReader(
                        new UnsafeBuffer(new byte[CountersReader.METADATA_LENGTH]),
                        new UnsafeBuffer(new byte[CountersReader.COUNTER_LENGTH])));
        assertThat(registry.getSampleValue(
                        "lockstep_feed_unknown_fields_total",
                        new String[] {"message", "field"},
                        new String[] {"TRADE", "venueSays"}))
                .isEqualTo(3);
        assertThat(registry.getSampleValue(
                        "lockstep_feed_frames_total", new String[] {"venue"}, new String[] {"BINANCE_SPOT"}))
                .isEqualTo(3);
        assertThat(StatusJson.write(FeedProcessStatus.of(List.of(protocol), market, writer, false, List.of())))
                .contains("\"unknownFields\":3,");
    }

    @Test
    void shouldExportConnectivityAndTheAgeOfMarketData() {
        final AtomicLong nowNs = new AtomicLong();
        final FeedHealthMetrics health = new FeedHealthMetrics(List.of(protocol), nowNs::get);
        final CollectorRegistry registry = new CollectorRegistry();
        registry.register(health);
        final String[] label = {"venue"};
        final String[] spot = {"BINANCE_SPOT"};
        final byte[] trade =
                "{\"stream\":\"btcusdt@trade\",\"data\":{\"e\":\"trade\",\"s\":\"BTCUSDT\",\"t\":1,\"p\":\"1\",\"q\":\"1\",\"m\":true}}"
                        .getBytes(StandardCharsets.US_ASCII);

        protocol.onConnected(Venue.BINANCE_SPOT, 1);
        protocol.onFrame(FrameKind.STREAM, Venue.BINANCE_SPOT, "", trade, trade.length, 1);
        nowNs.set(2_000_000_000L);
        health.sample(Set.of());
        assertThat(registry.getSampleValue("lockstep_feed_venue_up", label, spot))
                .isEqualTo(1);

        protocol.onDisconnected(Venue.BINANCE_SPOT, 2);
        nowNs.set(14_000_000_000L);
        health.sample(Set.of());
        assertThat(registry.getSampleValue("lockstep_feed_venue_up", label, spot))
                .isZero();
        assertThat(registry.getSampleValue("lockstep_feed_age_seconds", label, spot))
                .isEqualTo(12);
        assertThat(registry.getSampleValue("lockstep_feed_age_seconds", label, new String[] {"BINANCE_USDM"}))
                .isEqualTo(14);
    }

    @Test
    void shouldNotReportAMarketWithoutInstrumentsAsDown() {
        final BinanceProtocol spotOnly = new BinanceProtocol(
                protocol.instrumentsOf(Venue.BINANCE_SPOT), FeedSettings.STANDARD, new MarketDataLog(), _ -> {});

        assertThat(new FeedHealthMetrics(List.of(spotOnly), () -> 0).collect().getFirst().samples)
                .singleElement()
                .satisfies(up -> assertThat(up.labelValues).containsExactly("BINANCE_SPOT"));
    }
}
