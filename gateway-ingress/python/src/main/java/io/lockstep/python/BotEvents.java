package io.lockstep.python;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import org.jspecify.annotations.Nullable;

/**
 * Builds the requests for one {@link BotProcess} from the engine's state, on the engine's thread. An event is left out if the bot
 * has no callback for it, or has not been started. A key is the bot's number for a limit order, and 0 for other orders.
 */
public final class BotEvents {
    private final BotSpec spec;
    private final StrategyPortfolio portfolio;
    private final RecordWriter out = new RecordWriter();
    private final BotView view;
    private final @Nullable MarketView market;
    private final BotBars bars;
    private boolean isStarted;
    private boolean hasCallbacks;

    /** @param portfolio has the time frames of the spec */
    public BotEvents(BotSpec spec, StrategyPortfolio portfolio) {
        this.spec = spec;
        this.portfolio = portfolio;
        view = new BotView(portfolio, spec.protocol());
        market = spec.protocol() < Protocol.CHART_VERSION
                ? null
                : new MarketView(portfolio.legs(), portfolio.rules().pairs(), spec.depth());
        bars = new BotBars(portfolio);
        out.put(Protocol.OPEN).put(portfolio.legs().length);
        for (final PortfolioLeg leg : portfolio.legs()) {
            final Instrument instrument = leg.shard().instrument();
            final String name = VenueRegistry.instrumentName(
                    Venue.valueOf(instrument.venue().name()), instrument.symbol());
            out.putText(instrument.symbol())
                    .putText(name)
                    .putText(name + "#" + leg.shard().account().accountId())
                    .put(instrument.priceExponent())
                    .put(instrument.unitsPerLot())
                    .put(instrument.priceStepTicks())
                    .put(instrument.quantityStepLots())
                    .put(instrument.minQuantityLots())
                    .put(instrument.minNotionalUnits())
                    .put(!instrument.kind().isSpot());
        }
        if (portfolio.periods().length == 1 && !spec.isFirstProtocol()) {
            out.put(Protocol.BAR_LENGTH).put(portfolio.periods()[0].lengthNs()); // --timeframe may have replaced it
        }
    }

    /** To be called before the first start. An empty checkpoint restores nothing. */
    public void restore(byte[] checkpoint) {
        if (checkpoint.length > 0) {
            out.put(Protocol.RESTORE).putText(checkpoint);
        }
    }

    /** @param index into {@link BotSpec#params} */
    public void param(int index, long value) {
        out.put(Protocol.PARAM).put(index).put(value);
    }

    /** Updates the positions, prices and money that the following callbacks read. */
    public void view() {
        view.write(out);
        if (market != null) {
            market.write(out);
        }
    }

    /** Updates the bars without callbacks. */
    public void history() {
        bars.writeHistory(out);
    }

    /** Whether an instrument has its warm-up bars. */
    public boolean isWarm() {
        for (final PortfolioLeg leg : portfolio.legs()) {
            if (leg.isWarm()) {
                return true;
            }
        }
        return false;
    }

    /** Calls {@code on_start}, and the first time the bot's constructor before it. */
    public void start(long nowNs) {
        start(nowNs, false);
    }

    /** Like {@link #start} without {@code on_start}, for a process that replaces one that has died. */
    public void resume(long nowNs) {
        start(nowNs, true);
    }

    private void start(long nowNs, boolean isResumed) {
        isStarted = true;
        history();
        if (!portfolio.rules().isEmpty() && !spec.isFirstProtocol()) {
            out.put(Protocol.OLD_RULES);
        }
        begin(Protocol.START, nowNs).put(isResumed);
    }

    /** To be called when the engine has closed bars. */
    public void bars(long nowNs) {
        if (!wants(BotSpec.Callback.BAR)) {
            history();
        } else if (bars.writeClosed(out, nowNs)) {
            begin(Protocol.BARS_CLOSED, nowNs);
        }
    }

    /** Replaces {@link #bars} after {@link BotIntents#skipBars}. */
    public void close(long nowNs, long closeNs) {
        begin(Protocol.CLOSE, nowNs).put(closeNs);
    }

    public void quote(long nowNs, PortfolioLeg leg) {
        if (wants(BotSpec.Callback.QUOTE)) {
            final Book book = leg.shard().book();
            begin(Protocol.QUOTE, nowNs).put(leg.index());
            out.put(book.bidTicks()).put(book.bidLots()).put(book.askTicks()).put(book.askLots());
        }
    }

    public void trade(long nowNs, PortfolioLeg leg, Side aggressor, long ticks, long lots) {
        if (wants(BotSpec.Callback.TRADE)) {
            begin(Protocol.TRADE, nowNs).put(leg.index());
            out.put(aggressor == Side.SELL).put(ticks).put(lots);
        }
    }

    public void order(long nowNs, PortfolioLeg leg, SyntheticOrder order, long key) {
        if (wants(BotSpec.Callback.ORDER)) {
            begin(Protocol.ORDER, nowNs);
            putOrder(leg, order, key).put(!order.isEnded());
            out.put(order.quantityLots()).put(order.filledLots()).put(order.priceTicks());
            out.putText(order.state().name());
        }
    }

    public void fill(long nowNs, PortfolioLeg leg, SyntheticOrder order, long key, long ticks, long lots) {
        if (wants(BotSpec.Callback.FILL)) {
            begin(Protocol.FILL, nowNs);
            putOrder(leg, order, key).put(order.leavesLots() <= 0).put(lots).put(ticks);
        }
    }

    public void rejected(long nowNs, PortfolioLeg leg, long key, String reason) {
        if (wants(BotSpec.Callback.REJECTED)) {
            begin(Protocol.REJECTED, nowNs).put(leg.index()).put(key).putText(reason);
        }
    }

    /** Runs the timers that are due. To be called when the log's time reaches that of {@link BotIntents#wakeAt}. */
    public void time(long nowNs) {
        if (wants(BotSpec.Callback.TIMER)) {
            begin(Protocol.TIME, nowNs);
        }
    }

    /** Requests {@link BotIntents#checkpoint}, with the state after the events so far. */
    public void checkpoint() {
        out.put(Protocol.CHECKPOINT);
    }

    public boolean wants(BotSpec.Callback callback) {
        return isStarted && spec.callbacks().contains(callback);
    }

    /** Whether the request so far calls the bot's code. If not, it can wait for the next event. */
    public boolean hasCallbacks() {
        return hasCallbacks;
    }

    /** Returns the request, and starts the next. */
    public byte[] take() {
        hasCallbacks = false;
        return out.take();
    }

    private RecordWriter begin(int type, long nowNs) {
        hasCallbacks = true;
        return out.put(type).put(nowNs);
    }

    private RecordWriter putOrder(PortfolioLeg leg, SyntheticOrder order, long key) {
        final int cause = switch (order.terms().type()) {
            case MARKET -> 0;
            case LIMIT -> order.hedgeRole() == HedgeRole.NONE ? 1 : 0;
            case STOP_MARKET, STOP_LIMIT -> 2;
            case TAKE_PROFIT_MARKET, TAKE_PROFIT_LIMIT -> 3;
            case TRAILING_STOP -> 4;
        };
        return out.put(leg.index()).put(order.orderId()).put(key).put(cause).put(order.side() == Side.SELL);
    }
}
