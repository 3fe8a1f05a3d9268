package io.lockstep.backtest;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.backtest.cell.EventTap;
import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.python.BotSpec;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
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
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A market for unit tests of a strategy: the test sets the prices and checks the fills. It runs the real engine, order gateway and
 * paper venue in virtual time, without fees. Each account starts with 100,000 of the first instrument's quote asset. The tick size
 * is 0.01, and the ask is one tick above the price. {@link #builder} sets other terms for each exchange.
 *
 * <p>A method that advances the clock throws an IllegalStateException if the strategy throws.
 */
public final class PaperMarket {
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    /** Enough for an order and its follow-up orders to reach the venue, and for the responses to return. */
    private static final long SETTLE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final List<String> symbols;
    private final List<FeedInstrument> instruments;
    private final PaperCell cell;
    private final List<String> events = new ArrayList<>();

    private final List<ScriptedInstrument> markets;

    /** For each instrument, the number of orders that its exchange has yet to reject. */
    private final int[] rejections;

    private @Nullable RuntimeException thrown;

    /** The end of the last price or bar. The cell's clock can be up to {@link #SETTLE_NS} ahead. */
    private long nowNs = TrialCell.START_NS;

    private long cellNs = nowNs;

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
     * @param symbols such as {@code ETHUSDT} or {@code ETH/USDT} for spot, and {@code ETHUSDT.usdm} for the perpetual. A prefix names
     *     the exchange: {@code okx:ETH/USDT:USDT}
     */
    public PaperMarket(Function<StrategyContext, Strategy> strategy, String... symbols) {
        this(strategy, symbols.length == 2 ? 2 : 1, List.of(symbols), builder());
    }

    /** A copy of a one-leg strategy on each instrument. Instruments of the same market share an account. */
    public static PaperMarket onEach(Function<StrategyContext, Strategy> strategy, String... symbols) {
        return builder().onEach(strategy, symbols);
    }

    /**
     * One portfolio strategy on all of these instruments.
     *
     * @param strategy its constructor: {@code MyStrategy::new}
     */
    public static PaperMarket portfolio(Function<Portfolio, ? extends PortfolioStrategy> strategy, String... symbols) {
        return builder().portfolio(strategy, symbols);
    }

    public static Builder builder() {
        return new Builder();
    }

    /** The terms of a market's exchanges. Values are those of a backtest's options: {@code "5ms"} for all, {@code "okx=20ms"} for one. */
    public static final class Builder {
        private final Arguments options = new Arguments();

        private Builder() {}

        /** The maker and taker rate: {@code "2bp,5bp"}. */
        public Builder fees(String... values) {
            options.fills.fees.addAll(List.of(values));
            return this;
        }

        /** Order and response latency: {@code "5ms,8ms"}. */
        public Builder latency(String... values) {
            options.fills.latency.addAll(List.of(values));
            return this;
        }

        /** The starting balance of each account: {@code "5000"} or {@code "5000 USDT, 1 BTC"}. */
        public Builder capital(String... values) {
            options.capital.addAll(List.of(values));
            return this;
        }

        /** From 1 to 125. */
        public Builder leverage(String... values) {
            options.margin.leverages.addAll(List.of(values));
            return this;
        }

        /** {@code "cross"}, or {@code "isolated"}, which needs a leverage. */
        public Builder margin(String... values) {
            options.margin.modes.addAll(List.of(values));
            return this;
        }

        /** See {@link PaperMarket#PaperMarket(Function, String...)}. */
        public PaperMarket strategy(Function<StrategyContext, Strategy> strategy, String... symbols) {
            return new PaperMarket(strategy, symbols.length == 2 ? 2 : 1, List.of(symbols), this);
        }

        /** See {@link PaperMarket#onEach}. */
        public PaperMarket onEach(Function<StrategyContext, Strategy> strategy, String... symbols) {
            return new PaperMarket(strategy, 1, List.of(symbols), this);
        }

        /** See {@link PaperMarket#portfolio}. */
        public PaperMarket portfolio(Function<Portfolio, ? extends PortfolioStrategy> strategy, String... symbols) {
            return new PaperMarket(
                    context -> new HostedStrategy(context, strategy), PlainCell.PORTFOLIO, List.of(symbols), this);
        }

        private PaperCell.Settings settings(List<FeedInstrument> instruments, int legs) {
            final List<String> unused = ExchangeOption.unused(options.configuredExchanges(), instruments);
            if (!unused.isEmpty()) {
                throw new IllegalArgumentException(unused.getFirst());
            }
            final Function<String, Map<String, Long>> amounts = text ->
                    OptionText.amounts(text, instruments.getFirst().terms().settleAsset());
            return new PaperCell.Settings(
                    instruments,
                    PlainCell.of(instruments, TrialCell.STRATEGY, TrialCell.STRATEGY, legs, STEP_NS),
                    options.fills.feesOr(new Fees(0, 0, 0, 0)),
                    options.fills.latency().map(bounds -> new Latency(bounds, 1)),
                    ExchangeOption.parse(
                            "--capital", options.capital, PerExchange.all(amounts.apply("100000")), amounts),
                    options.margin.terms(BotSpec.Freqtrade.NONE, instruments),
                    List.of());
        }
    }

    private PaperMarket(Function<StrategyContext, Strategy> strategy, int legs, List<String> symbols, Builder terms) {
        this.symbols = symbols;
        instruments = IntStream.range(0, symbols.size())
                .mapToObj(id -> TrialCell.instrument(id, symbols.get(id)))
                .toList();
        if (symbols.isEmpty()
                || instruments.stream().map(Sources::name).distinct().count() < symbols.size()) {
            throw new IllegalArgumentException("a market needs one or more different symbols, but has " + symbols);
        }
        rejections = new int[symbols.size()];
        try {
            cell = new PaperCell(nowNs, terms.settings(instruments, legs), (_, context) -> strategy.apply(context));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        final Listener listener = new Listener();
        cell.with(new EventTap(listener, StreamStart.BEGINNING)).attach((_, _, _) -> {}, listener);
        markets = instruments.stream()
                .map(each -> new ScriptedInstrument(each, cell.market()))
                .toList();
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
        final ScriptedInstrument market = markets.get(idOf(symbol));
        market.setPrice(market.ticks(price));
        pass(time);
    }

    /**
     * Sets an instrument's order book, until its next price or bar. It is published when time {@linkplain #pass passes}.
     *
     * @param bids quantities and prices, such as {@code "0.5 at 100, 2 at 99.5"}
     */
    public void depth(String symbol, String bids, String asks) {
        markets.get(idOf(symbol)).setDepth(bids, asks);
    }

    /**
     * Sets a perpetual's funding rate, which is paid at each multiple of the interval since midnight UTC.
     *
     * @param rate of one interval, such as {@code "0.01%"}; longs pay a positive one
     * @param interval such as {@code "8 h"}
     */
    public void funding(String symbol, String rate, String interval) {
        final int id = idOf(symbol);
        final long ratePpb = OptionText.fundingPpb(rate);
        final long intervalNs = OptionText.duration(interval);
        if (instruments.get(id).kind() == InstrumentKind.SPOT) {
            throw new IllegalArgumentException(
                    symbol + " is a spot pair, which has no funding: use a perpetual, such as BTC/USDT:USDT");
        } else if (intervalNs < TimeUnit.SECONDS.toNanos(1) || DAY_NS % intervalNs != 0) {
            throw new IllegalArgumentException(
                    "a funding interval must be at least 1 s and divide a day, such as 8 h, but is " + interval);
        }
        cell.setFundingInterval(id, intervalNs);
        markets.get(id).setFunding(cellNs, ratePpb, intervalNs);
        rethrow();
    }

    /** Makes the exchange reject an instrument's next orders, as if the account lacked the funds. A count of 0 ends that. */
    public void rejectOrders(String symbol, int count) {
        if (count < 0) {
            throw new IllegalArgumentException("the number of orders to reject must be 0 or more, but is " + count);
        }
        rejections[idOf(symbol)] = count;
        cell.reject(this::rejects);
    }

    private boolean rejects(PlaceRequest order) {
        final Instrument instrument =
                cell.engine().shards().get(order.id().shardId()).instrument();
        if (rejections[instrument.instrumentId()] == 0) {
            return false;
        }
        rejections[instrument.instrumentId()]--;
        add(instrument, order.side().name(), order.quantityLots(), "rejected by the exchange");
        return true;
    }

    /** The wallet of an instrument's account in its quote asset, after fees, funding and realised PnL: {@code "99999.5"}. */
    public String balance(String symbol) {
        final Shard shard = cell.engine().shards().get(idOf(symbol));
        final Market market = shard.instrument().kind().isSpot() ? Market.SPOT : Market.USDM;
        return UnitWords.plain(
                cell.account(shard).balance(market, shard.instrument().settleAsset()), Instrument.UNIT_EXPONENT);
    }

    /** Lets time pass at the present prices. */
    public void pass(String time) {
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
                markets.get(idOf(bars[i].symbol)).setPrice(paths.get(i)[point]);
            }
            publish(nowNs + offsetsNs[point]);
        }
        nowNs += lengthNs;
        advance(nowNs);
        markets.forEach(each -> each.publishQuote(cellNs)); // an input at the boundary completes the bars
        advance(nowNs + SETTLE_NS);
    }

    private long[] path(Bar bar) {
        final ScriptedInstrument market = markets.get(idOf(bar.symbol));
        final long open = market.ticks(bar.open);
        final long high = market.ticks(bar.high);
        final long low = market.ticks(bar.low);
        final long close = market.ticks(bar.close);
        if (low > Math.min(open, close) || high < Math.max(open, close)) {
            throw new IllegalArgumentException("the open and close must lie between the low and the high: " + bar);
        }
        return close >= open ? new long[] {open, low, high, close} : new long[] {open, high, low, close};
    }

    /** The fills so far, such as {@code BUY 0.01 at 60000.01}, and rejections. With several instruments each starts with its symbol. */
    public List<String> events() {
        return List.copyOf(events);
    }

    /** A name means what it means in the constructor. Without an exchange, it also finds the only such instrument elsewhere. */
    private int idOf(String symbol) {
        final FeedInstrument wanted = TrialCell.instrument(0, symbol);
        final InstrumentName typed = InstrumentName.parse(symbol);
        final List<FeedInstrument> matching = instruments.stream()
                .filter(each -> each.kind() == wanted.kind() && typed.matches(Sources.name(each)))
                .toList();
        if (matching.isEmpty()) {
            throw new IllegalArgumentException("unknown symbol " + symbol + ": the market has " + symbols);
        }
        return symbols.contains(symbol)
                ? symbols.indexOf(symbol)
                : typed.resolve(matching, Sources::name).instrumentId();
    }

    /** Publishes a quote and a trade of each instrument that has a price. */
    private void publish(long timeNs) {
        advance(timeNs);
        for (final ScriptedInstrument market : markets) {
            market.publishQuote(cellNs);
            market.publishTrade(cellNs);
        }
        rethrow();
    }

    private ScriptedInstrument nextToPay() {
        return Collections.min(markets, Comparator.comparingLong(ScriptedInstrument::nextFundingNs));
    }

    private void advance(long timeNs) {
        for (ScriptedInstrument due = nextToPay(); due.nextFundingNs() <= timeNs; due = nextToPay()) {
            cell.advance(due.nextFundingNs());
            due.payFunding(due.nextFundingNs());
        }
        cellNs = timeNs;
        cell.advance(timeNs);
        rethrow();
    }

    private void add(Instrument instrument, String side, long lots, String outcome) {
        final String prefix = symbols.size() > 1 ? symbols.get(instrument.instrumentId()) + " " : "";
        events.add(prefix + side + " " + UnitWords.plain(lots, instrument.quantityExponent()) + " " + outcome);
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
