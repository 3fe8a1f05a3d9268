package io.lockstep.history.pairs;

import io.lockstep.history.pairs.Candidate.Bar;
import java.io.IOException;
import java.util.List;

/**
 * A number by which a rule filters or ranks pairs.
 *
 * @param barMs with {@code bars}, the window of closed bars; 0 for a value of the ticker
 */
record Measure(Kind kind, long barMs, int bars) {
    enum Kind {
        VOLUME,
        CHANGE,
        VOLATILITY,
        RANGE,
        AGE,
        PRICE,
        SPREAD,
        TICK
    }

    /** NaN if the data does not show it. An age is in days, and at most the window's length. */
    double of(Candidate pair) throws IOException {
        final Ticker ticker = pair.ticker();
        if (kind == Kind.AGE) {
            return pair.predatesData() ? bars : pair.bars(barMs, bars).size();
        } else if (bars > 0) {
            final List<Bar> window = pair.bars(barMs, bars);
            return window.isEmpty() ? Double.NaN : of(window);
        }
        return switch (kind) {
            case VOLUME -> ticker.quoteVolume();
            case CHANGE -> ticker.price() / ticker.openPrice() - 1;
            case SPREAD -> 1 - ticker.bid() / ticker.ask();
            case TICK -> ticker.tickSize() / ticker.price();
            default -> ticker.price();
        };
    }

    private double of(List<Bar> window) {
        return switch (kind) {
            case VOLUME -> window.stream().mapToDouble(Bar::quoteVolume).sum();
            case CHANGE -> window.getLast().close() / window.getFirst().open() - 1;
            case RANGE ->
                window.stream().mapToDouble(Bar::high).max().orElseThrow()
                                / window.stream().mapToDouble(Bar::low).min().orElseThrow()
                        - 1;
            default -> volatility(window);
        };
    }

    /** The sample standard deviation of the bars' log returns, scaled to the whole window. */
    private double volatility(List<Bar> window) {
        double sum = 0;
        double squares = 0;
        for (final Bar bar : window) {
            final double value = StrictMath.log(bar.close() / bar.open());
            sum += value;
            squares += value * value;
        }
        final int count = window.size();
        return count < 2 ? Double.NaN : Math.sqrt(Math.max(0, squares - sum * sum / count) / (count - 1) * bars);
    }
}
