package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.EngineCandle;
import io.lockstep.statemachine.engine.portfolio.PortfolioAgenda;
import io.lockstep.statemachine.engine.time.EngineClock;

/** The bars that a strategy declared. Most have none, and then the market costs one look. */
final class BarList {
    private final EngineClock clock;
    private final Slots<Bars> all = new Slots<>();

    BarList(EngineClock clock) {
        this.clock = clock;
    }

    Bars add(Bars bars) {
        all.add(bars);
        return bars;
    }

    /** A strategy that passes a missing second leg to {@code bars} declares bars that never complete. */
    boolean hasAnyWithoutShard() {
        for (int i = 0; i < all.end(); i++) {
            if (all.get(i).shard() == null) {
                return true;
            }
        }
        return false;
    }

    boolean isEmpty() {
        return all.end() == 0;
    }

    void begin() {
        for (int i = 0; i < all.end(); i++) {
            all.get(i).begin(clock.nowNs());
        }
    }

    void onTrade(Shard shard, long priceTicks, long quantityLots) {
        for (int i = 0; i < all.end(); i++) {
            all.get(i).onTrade(shard, clock.nowNs(), priceTicks, quantityLots);
        }
    }

    void onQuote(Shard shard) {
        for (int i = 0; i < all.end(); i++) {
            all.get(i).onQuote(shard, clock.nowNs());
        }
    }

    /** @return the length of a bar that cannot be built from such candles; 0 if there is none */
    long onCandle(Shard shard, EngineCandle candle, PortfolioAgenda agenda) {
        for (int i = 0; i < all.end(); i++) {
            final Bars bars = all.get(i);
            if (bars.shard() != shard) {
                continue;
            }
            if (!bars.fits(candle.lengthNs())) {
                return bars.lengthNs();
            }
            bars.onCandle(clock.nowNs(), candle);
            agenda.expect(bars.dueNs());
        }
        return 0;
    }

    /**
     * Tells of those that were complete by a time.
     *
     * @return when the next one is
     */
    long tell(Strategy strategy, long dueNs) {
        long nextNs = Long.MAX_VALUE;
        for (int i = 0; i < all.end(); i++) {
            final Bars bars = all.get(i);
            if (bars.dueNs() <= dueNs && bars.complete(clock.nowNs())) {
                strategy.onBar(bars);
            }
            nextNs = Math.min(nextNs, bars.dueNs());
        }
        return nextNs;
    }
}
