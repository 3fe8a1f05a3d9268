package io.lockstep.benchmarks.data;

import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.benchmarks.workload.AcceptingLog;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.MarketDataWriter;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.log.LogWriter;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.HdrHistogram.Histogram;

/** An exchange's frames through the feed's core up to what the cluster is offered, as fast as it goes. */
final class FeedBench {
    private static final double NS_PER_SECOND = 1e9;
    private static final int WINDOW_BYTES = 1 << 20;
    private static final double P99 = 99;

    /** A message as it came. */
    static final class Frame {
        final FrameKind kind;
        final Venue venue;
        final String symbol;
        final byte[] bytes;

        Frame(FrameKind kind, Venue venue, String symbol, byte[] bytes) {
            this.kind = kind;
            this.venue = venue;
            this.symbol = symbol;
            this.bytes = bytes;
        }
    }

    private final List<FeedInstrument> instruments;
    private final List<Frame> frames = new ArrayList<>();

    /** @param most frames of the source that are used */
    FeedBench(String source, int most) throws IOException {
        instruments = FeedFactory.rules(source, FeedFactory.instruments(source));
        try (FrameSource all = FeedFactory.frames(source, 1)) {
            while (frames.size() < most && all.next()) {
                if (all.kind() != FrameKind.EXCHANGE_INFO) {
                    frames.add(
                            new Frame(all.kind(), all.venue(), all.symbol(), Arrays.copyOf(all.bytes(), all.length())));
                }
            }
        }
    }

    private FeedBench(BybitFrames rewritten) {
        instruments = List.copyOf(rewritten.instruments.values());
        frames.addAll(rewritten.frames);
    }

    /** The same market in Bybit's messages. */
    FeedBench asBybit() {
        final BybitFrames rewritten = new BybitFrames(instruments);
        final FeedProtocol<?> protocol = FeedAdapter.playback(instruments, FeedSettings.STANDARD, rewritten);
        protocol.venues().forEach(venue -> protocol.onConnected(venue, 1));
        frames.forEach(
                frame -> protocol.onFrame(frame.kind, frame.venue, frame.symbol, frame.bytes, frame.bytes.length, 1));
        return new FeedBench(rewritten);
    }

    void run(Figures figures, String name, int rounds) throws IOException {
        final double[] ours = new double[rounds];
        final double[] theirs = new double[rounds];
        final double[] bytes = new double[rounds];
        final Histogram times = new Histogram(3);
        long levels = 0;
        for (int round = -1; round < rounds; round++) {
            times.reset();
            final long allocated = allocated();
            final double seconds = feed(times);
            final long made = allocated() - allocated;
            final long beganNs = System.nanoTime();
            levels = new JacksonFeed().read(frames);
            final double secondsOfJackson = (System.nanoTime() - beganNs) / NS_PER_SECOND;
            if (round >= 0) {
                ours[round] = frames.size() / seconds;
                theirs[round] = frames.size() / secondsOfJackson;
                bytes[round] = (double) made / frames.size();
            }
        }
        figures.add(name + ".frames", Median.of(ours), "frames/s");
        figures.add(name + ".levels", Median.of(ours) * levels / frames.size(), "levels/s");
        figures.add(name + ".frameToOffer.p50", times.getValueAtPercentile(50) / 1e3, "us");
        figures.add(name + ".frameToOffer.p99", times.getValueAtPercentile(P99) / 1e3, "us");
        figures.add(name + ".allocatedPerFrame", Median.of(bytes), "bytes");
        figures.add(name + ".jackson.frames", Median.of(theirs), "frames/s");
        figures.add(name + ".timesAsFastAsJackson", Median.of(ours) / Median.of(theirs), "ratio");
    }

    /** What this thread has allocated. */
    private static long allocated() {
        return ((com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    /** @return seconds */
    private double feed(Histogram times) throws IOException {
        final LogWriter writer = new LogWriter(1, 1, WINDOW_BYTES);
        final MarketDataWriter market = new MarketDataWriter(writer);
        final AcceptingLog log = new AcceptingLog();
        final LogWriter.Ingress ingress = (buffer, offset, _) -> log.take(buffer, offset);
        final FeedProtocol<?> protocol = FeedAdapter.playback(instruments, FeedSettings.STANDARD, market);
        final long startNs = ProcessClock.epochNs();
        writer.onSessionOpened(startNs);
        while (!writer.isConnected()) {
            writer.poll(ProcessClock.epochNs(), ingress);
            log.acknowledge(writer, ProcessClock.epochNs());
        }
        protocol.venues().forEach(venue -> protocol.onConnected(venue, startNs));
        final long beganNs = ProcessClock.epochNs();
        long nowNs = beganNs;
        for (final Frame frame : frames) {
            protocol.onFrame(frame.kind, frame.venue, frame.symbol, frame.bytes, frame.bytes.length, nowNs);
            market.poll();
            writer.poll(nowNs, ingress);
            final long offeredNs = ProcessClock.epochNs();
            times.recordValue(offeredNs - nowNs);
            log.acknowledge(writer, offeredNs);
            nowNs = ProcessClock.epochNs();
        }
        if (market.conflated() > 0 || protocol.status().stream().noneMatch(book -> book.gaps() == 0)) {
            throw new IOException("the feed did not publish all messages");
        }
        return (nowNs - beganNs) / NS_PER_SECOND;
    }
}
