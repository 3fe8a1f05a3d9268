package io.lockstep.backtest.run;

import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.statemachine.engine.portfolio.BarPeriod;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A cell without market data or fees, for unit tests of strategies and for trying their constructors. */
public final class TrialCell {
    public static final long START_NS = 1_700_000_000_000_000_000L;

    public static final String STRATEGY = "tested";
    public static final long MAX_LOTS = 1_000_000_000_000L;

    private static final int QUANTITY_EXPONENT = -5;
    private static final int PRICE_EXPONENT = -2;
    private static final long MIN_NOTIONAL_UNITS = 500_000_000;
    private static final long CAPITAL_UNITS = 100_000 * 100_000_000L;
    private static final long LATENCY_NS = TimeUnit.MILLISECONDS.toNanos(3);
    private static final long QUOTE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** A symbol without a separator ends with one of these, so that DOTUSD is not DO in TUSD. */
    private static final Pattern QUOTE_ASSET = Pattern.compile(".+?(FDUSD|USDT|USDC|BTC|ETH|BNB|EUR|USD)");

    private TrialCell() {}

    /**
     * An instrument with a tick size of 0.01, a lot size of 0.00001 and a minimum notional of 5.
     *
     * @param symbol {@code BTCUSDT} or {@code BTC/USDT} for spot, {@code BTCUSDT.usdm} for the perpetual; also with an exchange, as {@code okx:BTC/USDT:USDT}
     */
    public static FeedInstrument instrument(int id, String symbol) {
        final InstrumentName name = InstrumentName.tryParse(symbol);
        final String quote = name == null ? "" : quoteAsset(name);
        if (name == null
                || quote.isEmpty()
                || !List.of("", quote).contains(name.settlementAsset())
                || !name.symbol().endsWith(quote)) {
            throw new IllegalArgumentException(
                    "'" + symbol
                            + "' is not a valid symbol: use the form BTCUSDT, BTC/USDT or BTCUSDT.usdm, or with an exchange okx:BTC/USDT:USDT");
        }
        final String base = name.symbol().substring(0, name.symbol().length() - quote.length());
        final boolean isSpot = !name.isDerivative();
        final Venue venue = isSpot ? exchange(name).spot() : exchange(name).perpetual();
        return new FeedInstrument(
                id,
                venue,
                isSpot ? InstrumentKind.SPOT : InstrumentKind.LINEAR_PERPETUAL,
                VenueRegistry.market(venue).symbol(base, quote),
                base,
                quote,
                PRICE_EXPONENT,
                QUANTITY_EXPONENT,
                1,
                1,
                1,
                MAX_LOTS,
                MIN_NOTIONAL_UNITS,
                isSpot ? FeedTerms.spot(quote) : FeedTerms.perpetual(quote));
    }

    private static String quoteAsset(InstrumentName name) {
        final Matcher usual = QUOTE_ASSET.matcher(name.symbol());
        return name.statesAssets() ? name.quoteAsset() : usual.matches() ? usual.group(1) : "";
    }

    /** Without a prefix, it is the exchange whose instruments have the name's suffix in a cell. */
    private static Exchange exchange(InstrumentName name) {
        return !name.exchange().isEmpty()
                ? VenueRegistry.named(name.exchange())
                : VenueRegistry.EXCHANGES.stream()
                        .filter(each -> each.markets().stream()
                                .anyMatch(market -> market.suffix().equals(name.suffix())))
                        .findFirst()
                        .orElse(VenueRegistry.DEFAULT);
    }

    /**
     * Opens a cell, and only runs the constructors of its strategies.
     *
     * @param legs 1 for a strategy on each instrument, 2 for one strategy on the first two
     * @throws IOException if a constructor throws
     */
    public static PaperCell construct(List<FeedInstrument> instruments, int legs, StrategyFactory strategies)
            throws IOException {
        final CellConfig cell = PlainCell.of(instruments, STRATEGY, STRATEGY, legs, QUOTE_INTERVAL_NS);
        return open(instruments, Run.stopped(cell), strategies);
    }

    /** How far back the bars reach that the portfolio strategies of a plan keep; 0 if it has none. */
    public static long lookbackNs(List<FeedInstrument> instruments, Plan plan) throws IOException {
        return periods(instruments, plan)
                .mapToLong(period -> (long) ((period.capacity() + 1.0) * period.lengthNs()))
                .max()
                .orElse(0);
    }

    /** The time frames of a plan's portfolio strategies, the shortest first. */
    public static List<Long> barLengthsNs(List<FeedInstrument> instruments, Plan plan) throws IOException {
        return periods(instruments, plan).map(BarPeriod::lengthNs).sorted().toList();
    }

    private static Stream<BarPeriod> periods(List<FeedInstrument> instruments, Plan plan) throws IOException {
        final PaperCell cell = open(instruments, Run.stopped(plan.cell()), plan.strategies());
        return plan.cell().strategies().stream()
                .map(strategy -> cell.engine().strategies().find(strategy.id()))
                .filter(Objects::nonNull)
                .map(StrategySlot::portfolio)
                .filter(Objects::nonNull)
                .flatMap(portfolio -> Stream.of(portfolio.periods()));
    }

    private static PaperCell open(List<FeedInstrument> instruments, CellConfig cell, StrategyFactory strategies)
            throws IOException {
        return new PaperCell(
                START_NS,
                new PaperCell.Settings(
                        instruments,
                        cell,
                        new Fees(0, 0, 0, 0),
                        new Latency(new Latency.Bounds(LATENCY_NS, 0, LATENCY_NS, 0), 1),
                        Map.of(instruments.getFirst().terms().settleAsset(), CAPITAL_UNITS)),
                strategies);
    }
}
