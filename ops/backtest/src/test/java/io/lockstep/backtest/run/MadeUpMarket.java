package io.lockstep.backtest.run;

import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Playback;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.MarketData;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** A perpetual whose price walks, with a quote or a trade every 50 ms, and funding every minute. */
public class MadeUpMarket implements PastMarket {
    static final long START_NS = 1_700_000_000_000_000_000L;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long MIDDLE = 60_000_00;

    private final int steps;

    public MadeUpMarket(int steps) {
        this.steps = steps;
    }

    @Override
    public List<FeedInstrument> instruments() {
        return List.of(new FeedInstrument(
                0,
                Venue.BINANCE_USDM,
                InstrumentKind.LINEAR_PERPETUAL,
                "BTCUSDT",
                "BTC",
                "USDT",
                -2,
                -3,
                10,
                1,
                1,
                1_000_000,
                500_000_000,
                FeedTerms.perpetual("USDT")));
    }

    @Override
    public List<String> notes() {
        return List.of();
    }

    @Override
    public long pauseNs() {
        return STEP_NS;
    }

    @Override
    public Playback play(MarketData to) {
        return new Played(to);
    }

    private final class Played implements Playback {
        private final SplittableRandom random = new SplittableRandom(7);
        private final MarketData to;
        private int step = -1;
        private long bid = MIDDLE;

        Played(MarketData to) {
            this.to = to;
        }

        @Override
        public boolean next() {
            return ++step < steps;
        }

        @Override
        public long timeNs() {
            return START_NS + step * STEP_NS;
        }

        @Override
        public void tell() {
            final long nowNs = timeNs();
            if (step == 0) {
                to.feedState(0, FeedState.SYNCED);
            }
            if (step % 20 == 0) {
                to.mark(nowNs, 0, bid, bid, 100_000, (nowNs / MINUTE_NS + 1) * MINUTE_NS);
            } else if (step % 3 == 0) {
                final boolean isSale = random.nextBoolean();
                to.trade(
                        nowNs, 0, isSale ? Side.SELL : Side.BUY, step, isSale ? bid : bid + 10, random.nextLong(1, 50));
            } else {
                bid += 10 * random.nextLong(-30, 31) + (MIDDLE - bid) / 500 * 10;
                to.bestQuote(nowNs, 0, step, bid, random.nextLong(1, 20), bid + 10, random.nextLong(1, 20));
            }
        }

        @Override
        public double progress() {
            return (double) step / steps;
        }

        @Override
        public void close() {}
    }
}
