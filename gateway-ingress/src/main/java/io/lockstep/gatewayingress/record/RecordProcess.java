package io.lockstep.gatewayingress.record;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.IgnoredMarketData;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.LiveListener;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.Units;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.wake.Bell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A live feed for each exchange, whose frames go into files, and the one thread that drives them. */
public final class RecordProcess implements WorkLoop.Worker, LiveListener {
    private static final Logger LOG = LoggerFactory.getLogger(RecordProcess.class);
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long FLUSH_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long TELL_NS = TimeUnit.MINUTES.toNanos(1);

    private final RecordConfig config;
    private final FrameRecorder recorder;
    private final List<FeedFactory.Opened> feeds = new ArrayList<>();
    private final Bell bell = new Bell();
    private final long startNs = ProcessClock.epochNs();
    private long timerNs;
    private long flushedNs = startNs;
    private long toldNs = startNs;

    /** @throws IOException that says what is wrong with source or folder */
    public RecordProcess(RecordConfig config) throws IOException {
        this(config, new IgnoredMarketData(), true);
    }

    /** @param market is told what the frames mean */
    public RecordProcess(RecordConfig config, MarketData market) throws IOException {
        this(config, market, false);
    }

    /** @param hasRoom whether books stay whole, and need no snapshot after snapshot, when price steps become finer meanwhile */
    private RecordProcess(RecordConfig config, MarketData market, boolean hasRoom) throws IOException {
        this.config = config;
        recorder = new FrameRecorder(config.to());
        try {
            final List<String> leftOut = new ArrayList<>();
            for (final String source : config.sources()) {
                leftOut.addAll(open(source, market, hasRoom ? Units::withRoomIn : UnaryOperator.identity()));
            }
            if (feeds.stream().allMatch(each -> each.instruments().isEmpty())) {
                throw new IOException(
                        "none of the symbols can be recorded (" + String.join("; ", leftOut) + "): check --symbols");
            }
            leftOut.forEach(each -> LOG.warn("not recording {}. Check --symbols", each));
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietCloseAll(feeds);
            recorder.close();
            throw e;
        }
    }

    /** Returns the instruments that were left out, each with its reason. */
    private List<String> open(String source, MarketData market, UnaryOperator<FeedInstrument> scale)
            throws IOException {
        final List<InstrumentKey> keys = config.symbolsOf(source);
        feeds.add(LiveFeeds.open(new LiveFeeds.Plan(
                source, config.live(), keys, FeedSettings.STANDARD, _ -> market, this, bell, scale)));
        LOG.info(
                "recording {} instruments from {} into {}",
                feeds.getLast().instruments().size(),
                source,
                config.to());
        return feeds.getLast().leftOut(keys, "not listed by source " + source).entrySet().stream()
                .map(each -> each.getKey().symbol() + " of " + each.getKey().venue() + ": " + each.getValue())
                .toList();
    }

    @Override
    public void onFrame(FrameKind kind, Venue venue, String symbol, byte[] bytes, long receiveTimeNs) {
        try {
            if (recorder.add(kind, venue, symbol, bytes, receiveTimeNs)) {
                feeds.forEach(each -> each.feed().renewBooks());
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void onRulesPages(Venue venue, List<byte[]> pages) {
        try {
            recorder.onRules(venue, pages, ProcessClock.epochNs());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void onRules(FeedInstrument instrument) {
        try {
            recorder.addRules(instrument.venue());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public int poll() {
        final long nowNs = ProcessClock.epochNs();
        if (nowNs - timerNs > TIMER_NS) {
            timerNs = nowNs;
            feeds.forEach(each -> each.protocol().onTimer(nowNs));
        }
        if (nowNs - flushedNs > FLUSH_NS) {
            flushedNs = nowNs;
            flush();
        }
        if (nowNs - toldNs > TELL_NS) {
            toldNs = nowNs;
            LOG.info(
                    "{} frames; books: {}",
                    recorder.frames(),
                    feeds.stream()
                            .flatMap(each -> each.protocol().status().stream())
                            .toList());
        }
        int work = 0;
        for (final FeedFactory.Opened each : feeds) {
            work += each.feed().poll(nowNs, true);
        }
        return work;
    }

    private void flush() {
        try {
            recorder.flush();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private UncheckedIOException failure(IOException cause) {
        return new UncheckedIOException("cannot write into " + config.to() + ": " + cause.getMessage(), cause);
    }

    @Override
    public boolean isFinished() {
        return config.durationNs() > 0 && ProcessClock.epochNs() - startNs > config.durationNs();
    }

    @Override
    public IdleStrategy idle() {
        return bell.sleeper();
    }

    /** Frames that were recorded. */
    public long frames() {
        return recorder.frames();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(feeds);
        try {
            recorder.close();
        } catch (IOException e) {
            throw failure(e);
        }
        LOG.info("recorded {} frames in {}", recorder.frames(), config.to());
    }
}
