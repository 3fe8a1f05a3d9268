package io.lockstep.gatewayingress.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.MarketDataWriter;
import io.lockstep.gatewayingress.feed.SlowLog;
import io.lockstep.gatewayingress.feed.binance.BinanceProtocol;
import io.lockstep.gatewayingress.feed.binance.synthetic.SyntheticMarket;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.log.LogWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What was recorded leads to the same inputs of the cluster as what was heard. */
final class FrameRecorderTest {

    private static final int FRAMES = 6_000;

    /** Ten seconds before a day ends: the market goes on in other files. */
    private static final long START_NS =
            TimeUnit.SECONDS.toNanos(Instant.parse("2026-12-20T23:59:50Z").getEpochSecond());

    @TempDir
    private Path directory;

    /** A feed up to the messages that it sends to the cluster. */
    private static final class Inputs {
        private final LogWriter writer = new LogWriter(1, 1, 1 << 22);
        private final MarketDataWriter market = new MarketDataWriter(writer);
        private final SlowLog log = new SlowLog(writer);
        private final BinanceProtocol protocol;

        Inputs(List<FeedInstrument> instruments) {
            protocol = new BinanceProtocol(instruments, FeedSettings.STANDARD, market, _ -> {});
            writer.onSessionOpened(START_NS);
            work(START_NS);
            protocol.venues().forEach(venue -> protocol.onConnected(venue, START_NS));
        }

        private void work(long nowNs) {
            for (int i = 0; i < 20; i++) {
                market.poll();
                writer.poll(nowNs, log);
                log.step(nowNs);
            }
        }

        void take(FrameSource source, byte[] frame, long nowNs) {
            protocol.onFrame(source.kind(), source.venue(), source.symbol(), frame, frame.length, nowNs);
            work(nowNs);
        }

        List<byte[]> all() {
            return log.applied();
        }
    }

    private String recorded() {
        return "file:" + directory;
    }

    private Inputs replay() throws IOException {
        final Inputs replayed = new Inputs(FeedFactory.rules(recorded(), FeedFactory.instruments(recorded())));
        try (FrameSource source = FeedFactory.frames(recorded(), 0)) {
            while (source.next()) {
                replayed.take(source, Arrays.copyOf(source.bytes(), source.length()), source.timeNs());
            }
        }
        return replayed;
    }

    @Test
    void shouldReplayToTheSameInputs() throws IOException {
        final Inputs heard = new Inputs(FeedFactory.rules("synthetic", FeedFactory.instruments("synthetic")));
        final SyntheticMarket source = new SyntheticMarket(7, START_NS, SyntheticMarket.STANDARD_RATE);
        FrameRecorder recorder = new FrameRecorder(directory);
        long timeNs = START_NS;
        int nextDays = 0;
        for (int i = 0; i < FRAMES; i++) {
            source.next();
            timeNs = Math.max(timeNs + 1, source.timeNs()); // no two frames come at the same nanosecond
            final byte[] frame = Arrays.copyOf(source.bytes(), source.length());
            heard.take(source, frame, timeNs);
            nextDays += recorder.add(source.kind(), source.venue(), source.symbol(), frame, timeNs) ? 1 : 0;
            if (i == FRAMES / 3) { // it is stopped and started again
                recorder.close();
                recorder = new FrameRecorder(directory);
            }
        }
        recorder.close();

        assertThat(nextDays).isEqualTo(1);
        final List<byte[]> inputs = heard.all();
        assertThat(inputs).hasSizeGreaterThan(FRAMES / 2);
        assertThat(replay().all()).usingElementComparator(Arrays::compare).containsExactlyElementsOf(inputs);
        assertThat(Files.readString(directory.resolve(Manifest.FILE_NAME)))
                .contains("\"spot_btcusdt_20261220.gz\"", "\"usdm_ethusdt_20261221.gz\"", "\"BINANCE_FUTURES.0.gz\"")
                .contains("\"from\":\"2026-12-21T00:00:0");
    }

    private void record(int from, int to) throws IOException {
        try (FrameRecorder recorder = new FrameRecorder(directory)) {
            for (int i = from; i < to; i++) {
                recorder.add(FrameKind.STREAM, Venue.BINANCE_SPOT, "", trade(i), START_NS + i);
            }
        }
    }

    private static byte[] trade(int id) {
        return ("{\"stream\":\"btcusdt@trade\",\"data\":{\"t\":" + id + "}}").getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void shouldGoOnAfterACrashInTheMiddleOfALine() throws IOException {
        record(0, 10);
        final Path file = directory.resolve("spot_btcusdt_20261220.gz");
        Files.write(file, new byte[] {0x1f, (byte) 0x8b, 8, 0, 0, 0}, StandardOpenOption.APPEND);
        record(10, 20);
        try (FrameSource source = FeedFactory.frames(recorded(), 0)) {
            for (int i = 0; i < 20; i++) {
                assertThat(source.next()).isTrue();
                assertThat(source.timeNs()).isEqualTo(START_NS + i);
                assertThat(Arrays.copyOf(source.bytes(), source.length())).isEqualTo(trade(i));
            }
            assertThat(source.next()).isFalse();
        }
    }

    @Test
    void shouldNotTouchTheFilesOfOthers() throws IOException {
        Files.writeString(directory.resolve("spot_btcusdt_20261220.gz"), "mine");
        assertThatThrownBy(() -> record(0, 1)).isInstanceOf(IOException.class).hasMessageContaining("another folder");
        assertThat(directory.resolve("spot_btcusdt_20261220.gz")).hasContent("mine");
    }

    @Test
    void shouldRecordOnlyOnceIntoAFolder() throws IOException {
        try (FrameRecorder _ = new FrameRecorder(directory)) {
            assertThatThrownBy(() -> new FrameRecorder(directory)).hasMessageContaining("another process");
        }
        record(0, 1);
    }
}
