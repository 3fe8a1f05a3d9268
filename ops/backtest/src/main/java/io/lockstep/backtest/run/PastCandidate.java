package io.lockstep.backtest.run;

import io.lockstep.backtest.cell.TickCandle;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.history.pairs.Candidate;
import io.lockstep.history.pairs.Ticker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** An instrument as a pair list sees it in a backtest. It is built from the candles that have closed, so it cannot look ahead. */
final class PastCandidate {
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private final FeedInstrument instrument;
    private final double tickSize;
    private final double lotSize;
    private final Deque<Candidate.Bar> lastDay = new ArrayDeque<>();
    private final List<Candidate.Bar> hours = new ArrayList<>();
    private final List<Candidate.Bar> days = new ArrayList<>();
    private long firstOpenMs;
    private long listedUntilMs;

    PastCandidate(FeedInstrument instrument) {
        this.instrument = instrument;
        tickSize = Math.pow(10, instrument.priceExponent());
        lotSize = Math.pow(10, instrument.quantityExponent())
                * ((double) instrument.terms().contractUnits() / FeedTerms.AMOUNTS);
    }

    void add(TickCandle candle) {
        final long openMs = TimeUnit.NANOSECONDS.toMillis(candle.openNs());
        final long closeMs = TimeUnit.NANOSECONDS.toMillis(candle.closeNs());
        final Candidate.Bar bar = Candidate.Bar.of(
                openMs,
                candle.open() * tickSize,
                candle.high() * tickSize,
                candle.low() * tickSize,
                candle.close() * tickSize,
                candle.volumeLots() * lotSize);
        firstOpenMs = days.isEmpty() ? openMs : firstOpenMs;
        listedUntilMs = closeMs + Math.max(HOUR_MS, closeMs - openMs);
        lastDay.add(bar);
        while (lastDay.size() > 1 && lastDay.getFirst().openMs() < closeMs - DAY_MS) {
            lastDay.remove();
        }
        merge(hours, HOUR_MS, bar);
        merge(days, DAY_MS, bar);
    }

    private static void merge(List<Candidate.Bar> bars, long lengthMs, Candidate.Bar next) {
        final long openMs = next.openMs() - Math.floorMod(next.openMs(), lengthMs);
        final boolean continues = !bars.isEmpty() && bars.getLast().openMs() == openMs;
        final Candidate.Bar first = continues ? bars.removeLast() : next;
        bars.add(new Candidate.Bar(
                openMs,
                first.open(),
                Math.max(first.high(), next.high()),
                Math.min(first.low(), next.low()),
                next.close(),
                next.quoteVolume() + (continues ? first.quoteVolume() : 0)));
    }

    /** False before its first candle, and once its candles have ended. */
    boolean isListed(long nowMs) {
        return nowMs < listedUntilMs;
    }

    boolean hasData() {
        return !days.isEmpty();
    }

    /** @param dataFromMs when the first candle of any instrument opened */
    Candidate at(long nowMs, long dataFromMs) {
        double volume = 0;
        for (final Candidate.Bar bar : lastDay) {
            volume += bar.quoteVolume();
        }
        final Ticker ticker = new Ticker(
                instrument.baseAsset(),
                instrument.quoteAsset(),
                lastDay.getLast().close(),
                Double.NaN,
                Double.NaN,
                instrument.priceStepTicks() * tickSize,
                lastDay.getFirst().open(),
                volume);
        return new Candidate() {
            @Override
            public Ticker ticker() {
                return ticker;
            }

            @Override
            public List<Bar> bars(long lengthMs, int count) {
                final List<Bar> all = lengthMs == DAY_MS ? days : hours;
                final long endMs = nowMs - Math.floorMod(nowMs, lengthMs);
                return all.subList(Math.max(0, all.size() - count - 1), all.size()).stream()
                        .filter(bar -> bar.openMs() < endMs && bar.openMs() >= endMs - count * lengthMs)
                        .toList();
            }

            @Override
            public boolean predatesData() {
                return firstOpenMs < dataFromMs + HOUR_MS;
            }
        };
    }
}
