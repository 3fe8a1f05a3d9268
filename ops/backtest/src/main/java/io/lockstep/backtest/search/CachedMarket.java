package io.lockstep.backtest.search;

import io.lockstep.backtest.cell.CandleStep;
import io.lockstep.backtest.cell.TickCandle;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Playback;
import io.lockstep.backtest.run.Crowd;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A market that is played from a cache, however often and by however many threads. */
record CachedMarket(PastMarket source, StepCache cache) implements PastMarket {
    /** Takes the calls of a step that is skipped. */
    private static final MarketData NO_LISTENER = new Crowd();

    @Override
    public List<FeedInstrument> instruments() {
        return source.instruments();
    }

    @Override
    public List<String> notes() {
        return source.notes();
    }

    @Override
    public List<List<TickCandle>> longerCandles() {
        return source.longerCandles();
    }

    @Override
    public long pauseNs() {
        return source.pauseNs();
    }

    @Override
    public Playback play(MarketData to) {
        return new Replay(cache, to);
    }

    private static final class Replay implements Playback {
        private final StepCache cache;
        private final MarketData to;
        private final ByteBuffer header = ByteBuffer.allocate(StepCache.HEADER_BYTES);
        private final Block block = new Block();
        private final StepCodec codec = new StepCodec(block);
        private long position;
        private long timeNs;
        private @Nullable CandleStep candles;
        private boolean hasUnreadCalls;

        private Replay(StepCache cache, MarketData to) {
            this.cache = cache;
            this.to = to;
        }

        @Override
        public boolean next() throws IOException {
            if (hasUnreadCalls) {
                codec.readCalls(NO_LISTENER);
            }
            if (!block.hasRemaining() && position != StepCache.END) {
                position = cache.read(position, header, block);
            }
            hasUnreadCalls = position != StepCache.END;
            if (hasUnreadCalls) {
                timeNs = codec.readTime();
                candles = codec.readCandles();
            }
            return hasUnreadCalls;
        }

        @Override
        public long timeNs() {
            return timeNs;
        }

        @Override
        public void tell() {
            hasUnreadCalls = false;
            codec.readCalls(to);
        }

        @Override
        public @Nullable CandleStep candles() {
            return candles;
        }

        @Override
        public double progress() {
            return header.getDouble(Integer.BYTES);
        }

        @Override
        public void close() {
            // The cache belongs to the search.
        }
    }
}
