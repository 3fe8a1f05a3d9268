package io.lockstep.backtest;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.backtest.cell.EventTap;
import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Side;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A market for unit tests of a strategy: the test sets the prices and checks the fills. It runs the real engine, order gateway and
 * paper venue in virtual time, without fees. Each account starts with 100,000 of the first instrument's quote asset. The tick size
 * is 0.01, and the ask is one tick above the price.
 *
 * <p>A method that advances the clock throws an IllegalStateException if the strategy throws.
 */
public final class PaperMarket {
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final long BOOK_LOTS = 10_000_000_000L;
    private static final long TRADE_LOTS = 100_000;

    /** Enough for an order and its follow-up orders to reach the venue, and for the responses to return. */
    private static final long SETTLE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final List<String> symbols;
    private final List<FeedInstrument> instruments;
    private final PaperCell cell;
    private final List<String> events = new ArrayList<>();

    /** The current price of each instrument; 0 before it has one. */
    private final long[] prices;

    private @Nullable RuntimeException thrown;

    /** The end of the last price or bar. The cell's clock can be up to {@link #SETTLE_NS} ahead. */
    private long nowNs = TrialCell.START_NS;

    private long cellNs = nowNs;
    private long sequence;

    /**
     * A strategy on BTCUSDT spot.
     *
     * @param strategy the constructor of the strategy: {@code MyStrategy::new}
     */
    public PaperMarket(Function<StrategyContext, Strategy> strategy) {
        this(strategy, "BTCUSDT");
    }

    /**
     * A strategy on one instrument or on two legs. With more than two instruments, each has its own copy of the strategy.
     *
     * @param symbols such as {@code ETHUSDT} or {@code ETH/USDT} for spot, and {@code ETHUSDT.usdm} for the perpetual
     */
    public PaperMarket(Function<StrategyContext, Strategy> strategy, String... symbols) {
        this(strategy, symbols.length == 2 ? 2 : 1, List.of(symbols));
    }

    /** A copy of a one-leg strategy on each instrument. Instruments of the same market share an account. */
    public static PaperMarket onEach(Function<StrategyContext, Strategy> strategy, String... symbols) {
        return new PaperMarket(strategy, 1, List.of(symbols));
    }

    /**
     * One portfolio strategy on all of these instruments.
     *
     * @param strategy its constructor: {@code MyStrategy::new}
     */
    public static PaperMarket portfolio(Function<Portfolio, ? extends PortfolioStrategy> strategy, String... symbols) {
        return new PaperMarket(context -> new HostedStrategy(context, strategy), PlainCell.PORTFOLIO, List.of(symbols));
    }

    private PaperMarket(Function<StrategyContext, Strategy> strategy, int legs, List<String> symbols) {
        this.symbols = symbols;
        instruments = IntStream.range(0, symbols.size())
                .mapToObj(id -> TrialCell.instrument(id, symbols.get(id)))
                .toList();
        if (symbols.isEmpty() || symbols.stream().map(this::idOf).distinct().count() < symbols.size()) {
            throw new IllegalArgumentException("a market needs one or more different symbols, but has " + symbols);
        }
        prices = new long[symbols.size()];
        try {
            cell = TrialCell.open(instruments, legs, (_, context) -> strategy.apply(context));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        final Listener listener = new Listener();
        cell.with(new EventTap(listener, StreamStart.BEGINNING)).attach((_, _, _) -> {}, listener);
        instruments.forEach(each -> cell.market().feedState(each.instrumentId(), FeedState.SYNCED));
    }

    /** Sets a parameter of the strategy: {@code "20 bp"}, {@code "30s"}, or {@code "0.01"} of the base asset. */
    public void set(String parameter, String value) {
        try {
            for (int id = 0; id < cell.engine().strategies().end(); id++) {
                final StrategySlot strategy = cell.engine().strategies().find(id);
                if (strategy != null) {
                    cell.commands().set(strategy.name(), parameter, value);
                }
            }
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Like {@link #price(String, String, String)}, for the first instrument. */
    public void price(String price, String time) {
        price(symbols.getFirst(), price, time);
    }

    /**
     * Moves an instrument to a price and lets time pass. Every 0.1 s, each instrument that has a price gets a quote and a trade.
     *
     * @param time such as {@code "60 s"} or {@code "5 min"}; {@code "0 s"} moves it together with the next instrument
     */
    public void price(String symbol, String price, String time) {
        final int id = idOf(symbol);
        prices[id] = ticks(id, price);
        final long untilNs = nowNs + OptionText.duration(time);
        while (nowNs < untilNs) {
            nowNs += STEP_NS;
            publish(nowNs);
        }
    }

    /** Like {@link #bars}, for the first instrument. */
    public void bar(String open, String high, String low, String close, String time) {
        bars(time, new Bar(symbols.getFirst(), open, high, low, close));
    }

    /** The prices of one instrument's bar. */
    public record Bar(String symbol, String open, String high, String low, String close) {
        /** A bar without any movement. */
        public Bar(String symbol, String price) {
            this(symbol, price, price, price, price);
        }
    }

    /**
     * Plays simultaneous bars. Each price jumps from the open to the low, the high and the close; a falling bar visits its high
     * first. Orders that the strategy sends in {@code onBar} meet the closing price before this method returns.
     *
     * <p>The bars start at the next multiple of their length, or at midnight UTC if they are the first prices of the test.
     *
     * @param time the length of the bars, at least 1 s
     */
    public void bars(String time, Bar... bars) {
        final long lengthNs = OptionText.duration(time);
        if (lengthNs < TimeUnit.SECONDS.toNanos(1)) {
            throw new IllegalArgumentException("a bar must last at least 1 s, but lasts " + time);
        }
        final List<long[]> paths = List.of(bars).stream().map(this::path).toList();
        final long alignmentNs = nowNs == TrialCell.START_NS ? Math.max(lengthNs, DAY_NS) : lengthNs;
        nowNs = Math.ceilDiv(nowNs, alignmentNs) * alignmentNs;
        final long[] offsetsNs = {STEP_NS, lengthNs / 3, 2 * lengthNs / 3, lengthNs - SETTLE_NS};
        for (int point = 0; point < offsetsNs.length; point++) {
            for (int i = 0; i < bars.length; i++) {
                prices[idOf(bars[i].symbol)] = paths.get(i)[point];
            }
            publish(nowNs + offsetsNs[point]);
        }
        nowNs += lengthNs;
        advance(nowNs);
        instruments.forEach(each -> quote(each.instrumentId())); // an input at the boundary completes the bars
        advance(nowNs + SETTLE_NS);
    }

    private long[] path(Bar bar) {
        final int id = idOf(bar.symbol);
        final long open = ticks(id, bar.open);
        final long high = ticks(id, bar.high);
        final long low = ticks(id, bar.low);
        final long close = ticks(id, bar.close);
        if (low > Math.min(open, close) || high < Math.max(open, close)) {
            throw new IllegalArgumentException("the open and close must lie between the low and the high: " + bar);
        }
        return close >= open ? new long[] {open, low, high, close} : new long[] {open, high, low, close};
    }

    /** The fills so far, such as {@code BUY 0.01 at 60000.01}, and rejections. With several instruments each starts with its symbol. */
    public List<String> events() {
        return List.copyOf(events);
    }

    private int idOf(String symbol) {
        final FeedInstrument wanted = TrialCell.instrument(0, symbol);
        return instruments.stream()
                .filter(each -> each.venue() == wanted.venue() && each.symbol().equals(wanted.symbol()))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("unknown symbol " + symbol + ": the market has " + symbols))
                .instrumentId();
    }

    private long ticks(int id, String price) {
        final long ticks = Decimals.parse(price, instruments.get(id).priceExponent());
        if (ticks <= 0) {
            throw new IllegalArgumentException(
                    "'" + price + "' is not a valid price: use a positive multiple of 0.01, such as 59999.5");
        }
        return ticks;
    }

    /** Publishes a quote and a trade of each instrument that has a price. */
    private void publish(long timeNs) {
        advance(timeNs);
        for (int id = 0; id < prices.length; id++) {
            quote(id);
            if (prices[id] > 0) {
                cell.market().trade(cellNs, id, Side.SELL, ++sequence, prices[id], TRADE_LOTS);
            }
        }
        rethrow();
    }

    private void quote(int id) {
        final long price = prices[id];
        if (price == 0) {
            return;
        }
        if (instruments.get(id).kind() != InstrumentKind.SPOT) {
            cell.market().mark(cellNs, id, price, price, 0, 0);
        }
        cell.market().bestQuote(cellNs, id, ++sequence, price, BOOK_LOTS, price + 1, BOOK_LOTS);
    }

    private void advance(long timeNs) {
        cellNs = timeNs;
        cell.advance(timeNs);
        rethrow();
    }

    private void rethrow() {
        if (thrown != null) {
            throw new IllegalStateException("the strategy was stopped because it threw " + thrown, thrown);
        }
    }

    private final class Listener implements EventListener, StrategyTrace {
        @Override
        public Set<EventKind> kinds() {
            return Set.of(EventKind.FILL);
        }

        @Override
        public void onEvent(Event event) {
            final Fill fill = (Fill) event;
            final Instrument instrument =
                    cell.engine().shards().get(fill.shard().id()).instrument();
            add(
                    instrument,
                    fill.side().name(),
                    EngineUnits.lots(instrument, fill.quantity()),
                    "at " + UnitWords.plain(EngineUnits.ticks(instrument, fill.price()), instrument.priceExponent()));
        }

        private void add(Instrument instrument, String side, long lots, String outcome) {
            final String prefix = symbols.size() > 1 ? symbols.get(instrument.instrumentId()) + " " : "";
            events.add(prefix + side + " " + UnitWords.plain(lots, instrument.quantityExponent()) + " " + outcome);
        }

        @Override
        public void onMarket(int strategyId, int shardId, StrategyState state, RejectReason closed) {}

        @Override
        public void onReason(int strategyId, String name, long value, long threshold) {}

        @Override
        public void onDecided(Proposal proposal, RejectReason reason) {
            if (reason != RejectReason.NONE) {
                final Instrument instrument = proposal.shard().instrument();
                add(instrument, proposal.side().name(), proposal.quantityLots(), "refused: " + reason.meaning());
            }
        }

        @Override
        public void onThrown(int strategyId, RuntimeException e) {
            thrown = e;
        }
    }
}
