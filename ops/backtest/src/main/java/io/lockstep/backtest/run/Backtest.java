package io.lockstep.backtest.run;

import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.backtest.cell.CandleStep;
import io.lockstep.backtest.cell.Cell;
import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Playback;
import io.lockstep.backtest.result.Result;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Plays a market through cells, in one thread: it is read once, and each cell trades a plan of its own. */
public final class Backtest {
    /** Told now and then how far it is. */
    @FunctionalInterface
    public interface Progress {
        /** @param part of the data, from 0 to 1; below 0 where nobody knows */
        void on(long timeNs, long steps, double part);
    }

    /**
     * The period in which strategies trade, in nanoseconds since 1970; its end is excluded.
     *
     * @param warmUpNs how long strategies receive data before that without trading. If the period has no start, the warm-up is
     *     the beginning of the data
     */
    public record Span(long fromNs, long toNs, long warmUpNs) {
        public static final Span ALL = new Span(Long.MIN_VALUE, Long.MAX_VALUE);

        public Span(long fromNs, long toNs) {
            this(fromNs, toNs, 0);
        }

        /** When strategies begin to receive data. */
        public long dataFromNs() {
            return fromNs == Long.MIN_VALUE ? fromNs : fromNs - warmUpNs;
        }
    }

    private static final int TELL_EVERY = 1 << 14;

    private Backtest() {}

    /** @param trades takes each trade that ended, of all plans */
    public static List<Result> play(
            PastMarket market, List<Plan> plans, Span span, Consumer<Trade> trades, Progress progress)
            throws IOException {
        if (plans.size() == 1 && plans.getFirst().strategies() instanceof ExternalStrategy external) {
            return List.of(external.play(market, plans.getFirst(), span, trades, progress));
        }
        return play(market, PaperCell::new, plans, span, trades, progress);
    }

    /** @param cells opens what the plans are played through */
    public static List<Result> play(
            PastMarket market,
            Cell.Opener cells,
            List<Plan> plans,
            Span span,
            Consumer<Trade> trades,
            Progress progress)
            throws IOException {
        final List<Run> runs = new ArrayList<>();
        final Crowd crowd = new Crowd();
        try (Playback playback = market.play(crowd);
                CandleLookahead lookahead = new CandleLookahead(market)) {
            long steps = 0;
            while (playback.next() && playback.timeNs() < span.toNs) {
                final long nowNs = playback.timeNs();
                if (runs.isEmpty()) {
                    for (final Plan plan : plans) {
                        runs.add(new Run(nowNs, span, market, cells, plan, trades));
                    }
                    runs.forEach(run -> run.readAhead(lookahead));
                    crowd.set(runs.stream().map(Run::market).toList());
                }
                final CandleStep candles = playback.candles();
                lookahead.onStep(nowNs, candles);
                for (int i = 0; i < runs.size(); i++) {
                    runs.get(i).advance(nowNs);
                }
                playback.tell();
                for (int i = 0; candles != null && i < runs.size(); i++) {
                    runs.get(i).play(candles, span.toNs);
                }
                if ((++steps & (TELL_EVERY - 1)) == 0) {
                    progress.on(nowNs, steps, playback.progress());
                }
            }
        }
        if (runs.isEmpty()) {
            throw new IOException("the selected period has no market data: check --from and --to");
        }
        final List<Result> results = new ArrayList<>();
        for (final Run run : runs) {
            results.add(run.finish());
        }
        return results;
    }
}
