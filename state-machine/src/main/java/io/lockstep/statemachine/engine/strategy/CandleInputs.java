package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.EngineCandle;
import io.lockstep.statemachine.engine.market.LegPrice;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.risk.MarginWatch;
import io.lockstep.statemachine.engine.time.EngineClock;

/**
 * Applies candles to an engine in a backtest. No log message leads here: a live cell receives trades and quotes. As after every
 * other input, the caller carries out the resulting proposals.
 */
public final class CandleInputs {

    private final EngineClock clock;
    private final OrderDesk desk;
    private final StrategyRuntime strategies;
    private final MarginWatch marginWatch;

    public CandleInputs(EngineClock clock, OrderDesk desk, StrategyRuntime strategies, MarginWatch marginWatch) {
        this.clock = clock;
        this.desk = desk;
        this.strategies = strategies;
        this.marginWatch = marginWatch;
    }

    /**
     * Moves the price within a candle and fires the triggers that it reaches. Bid, ask, last price and mark are all equal, so
     * that every kind of trigger sees the same path. Strategies get no market event.
     */
    public void onPathPrice(Book book, long priceTicks, long lots) {
        setPrice(book, priceTicks, priceTicks, lots);
        marginWatch.skipInput();
        desk.onPrice(book, TriggerBy.QUOTE);
        desk.onPrice(book, TriggerBy.LAST);
        desk.onPrice(book, TriggerBy.MARK);
    }

    /** Sets the book without firing triggers or notifying strategies. Last price and mark become the bid. */
    public void setPrice(Book book, long bidTicks, long askTicks, long lots) {
        book.restoreTop(book.quoteSequence(), bidTicks, lots, askTicks, lots);
        book.onTrade(clock.nowNs(), bidTicks, lots);
        if (!book.instrument().kind().isSpot()) {
            book.onMark(clock.nowNs(), bidTicks, book.indexTicks(), book.fundingRatePpb(), book.nextFundingNs());
        }
        book.onQuoted(clock.nowNs());
    }

    public void setTimerPrices(TimerPrices prices) {
        strategies.setTimerPrices(prices);
    }

    /** To be called for each closed candle, once all books have their closes. */
    public void onClose(Book book) {
        book.onTrade(clock.nowNs(), book.bidTicks(), book.bidLots()); // dates the price to this instant
        final LegPrice leg = book.leg();
        if (leg != null) {
            leg.onClose();
        }
    }

    /** Whether any strategy has declared bars, which strategies do when they are defined. */
    public boolean hasBars() {
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot slot = strategies.find(id);
            if (slot != null
                    && (slot.portfolio() != null || !slot.context().bars().isEmpty())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Adds a candle to the bars of running strategies. To be called in the candle's last nanosecond.
     *
     * @return the length of a bar that cannot be built from such candles; 0 if there is none
     */
    public long addToBars(int instrumentId, EngineCandle candle) {
        final Subscriptions subscriptions = strategies.subscriptions(instrumentId);
        for (int i = 0; subscriptions != null && i < subscriptions.size(); i++) {
            final StrategySlot slot = subscriptions.strategy(i);
            final StrategyPortfolio portfolio = slot.portfolio();
            final long unfitNs = portfolio != null
                    ? portfolio.onCandle(subscriptions.shard(i), candle)
                    : slot.isActive()
                            ? slot.context().bars().onCandle(subscriptions.shard(i), candle, strategies.agenda())
                            : 0;
            if (unfitNs != 0) {
                return unfitNs;
            }
        }
        return 0;
    }

    /** Publishes the whole volume of a closed candle as one trade at its close. */
    public void publishTrade(Book book, Side aggressor, long priceTicks, long volumeLots) {
        strategies.publish(
                book.instrument().instrumentId(), MarketEvent.CLOSING_TRADE, aggressor, priceTicks, volumeLots);
    }

    /** Passes a closing quote to the trace and to hedged positions, in place of publishing it to strategies that would ignore it. */
    public void traceQuote(int instrumentId) {
        final Subscriptions subscriptions = strategies.subscriptions(instrumentId);
        for (int i = 0; subscriptions != null && i < subscriptions.size(); i++) {
            strategies.hedges().touch(subscriptions.strategy(i).strategyId(), subscriptions.shard(i));
            strategies.traces().market(subscriptions.strategy(i), subscriptions.shard(i));
        }
    }

    /** Publishes the quote that a closed candle left in the book. */
    public void publishQuote(Book book) {
        strategies.publish(book.instrument().instrumentId(), MarketEvent.CLOSING_QUOTE, Side.BUY, 0, 0);
    }
}
