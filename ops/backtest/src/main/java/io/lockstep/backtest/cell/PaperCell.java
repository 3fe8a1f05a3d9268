package io.lockstep.backtest.cell;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.ClosePosition;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayingress.command.CellApply;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The engine, the order gateway's core and a paper venue for each exchange in one thread, with only the venues' latency between them. */
public final class PaperCell implements Cell {
    /**
     * What the cell is like.
     *
     * @param instruments with their rules
     * @param cell shards, limits and strategies
     * @param latency of the way of an order to the matching, and of its answer back
     * @param startUnits what each account begins with, by asset, in 10^-8 of it
     * @param longerCandles series that only fill bars, each of one instrument and length
     */
    public record Settings(
            List<FeedInstrument> instruments,
            CellConfig cell,
            PerExchange<Fees> fees,
            PerExchange<Latency> latency,
            PerExchange<Map<String, Long>> startUnits,
            PerExchange<AccountTerms> terms,
            List<List<TickCandle>> longerCandles) {
        public Settings(
                List<FeedInstrument> instruments,
                CellConfig cell,
                Fees fees,
                Latency latency,
                Map<String, Long> startUnits) {
            this(
                    instruments,
                    cell,
                    PerExchange.all(fees),
                    PerExchange.all(latency),
                    PerExchange.all(startUnits),
                    PerExchange.all(AccountTerms.DEFAULT),
                    List.of());
        }
    }

    /** Sets up an account at the venue before its gateway starts. */
    @FunctionalInterface
    public interface Opening {
        void prepare(int accountId, PaperAccount account, Listings listings);
    }

    /** What has no answer by then never gets one: the log answers at once. */
    private static final long ANSWERED_NS = TimeUnit.SECONDS.toNanos(1);

    private final VirtualLog log;
    private final SimulatedExchange[] exchanges;
    private final VirtualFeed feed;
    private final VirtualDesk desk;
    private final Commands commands;
    private final List<PaperGateway> gateways = new ArrayList<>();
    private final Slots<SimulatedInstrument> instruments = new Slots<>();
    private final LongerBars longerBars;
    private final DeferredOrders deferred;
    private final CandleFeed candles;
    private final ClosePublisher closes;

    /** The candles have been split for all timers up to this time. */
    private long splitUntilNs;

    /** @throws IOException where the cell's settings are refused, with the reason */
    public PaperCell(long startNs, Settings settings, StrategyFactory strategies) throws IOException {
        this(startNs, settings, strategies, null);
    }

    /** @param opening set for a cell that continues a live one, whose ticks it keeps */
    public PaperCell(long startNs, Settings settings, StrategyFactory strategies, @Nullable Opening opening)
            throws IOException {
        final Makers makers = new Makers(strategies);
        log = new VirtualLog(
                startNs, makers, strategies instanceof BacktestWorkers.Strategies served ? served.workers() : null);
        final Map<Exchange, SimulatedExchange> opened = new LinkedHashMap<>();
        final Function<Venue, SimulatedExchange> exchangeOf = venue -> opened.computeIfAbsent(
                VenueRegistry.exchange(venue), each -> new SimulatedExchange(each, settings, log, instruments));
        feed = new VirtualFeed(log, instruments);
        if (opening != null) {
            settings.instruments.forEach(feed::keepUnits);
        }
        settings.instruments.forEach(each -> define(CellSetup.withFee(each, settings), exchangeOf.apply(each.venue())));
        exchanges = opened.values().toArray(SimulatedExchange[]::new);
        deferred = new DeferredOrders(log.state(), instruments);
        candles = new CandleFeed(log, this::suspendLatency, instruments, deferred, () -> runUntil(log.nowNs()));
        deferred.connect(candles.splitter());
        longerBars = new LongerBars(settings.longerCandles, log.state(), instruments);
        closes = new ClosePublisher(log, instruments);
        desk = new VirtualDesk(log);
        try {
            CellSetup.apply(settings, desk, log.state(), ANSWERED_NS);
        } catch (IOException e) {
            throw makers.explain(e);
        }
        commands = new Commands(desk, ANSWERED_NS);
        CellSetup.accounts(settings).forEach((id, venue) -> {
            final SimulatedExchange exchange = exchangeOf.apply(venue);
            gateways.add(exchange.openAccount(id, Objects.requireNonNull(Market.of(venue)), deferred));
            if (opening != null) {
                opening.prepare(
                        id,
                        gateways.getLast().session().account(),
                        exchange.venue().listings());
            }
        });
        gateways.forEach(PaperGateway::start);
        candles.start();
        closes.start();
    }

    private void define(FeedInstrument rules, SimulatedExchange exchange) {
        feed.define(CellSetup.withoutDelisting(rules));
        final Book book = log.state().books().find(rules.instrumentId());
        if (book != null) {
            instruments.put(rules.instrumentId(), exchange.instrument(rules, book));
        }
    }

    SimulatedExchange exchange(Shard shard) {
        return instruments.get(shard.instrument().instrumentId()).exchange();
    }

    /** While it is suspended, requests and responses take no time at any exchange. */
    public void suspendLatency(boolean isSuspended) {
        for (final SimulatedExchange exchange : exchanges) {
            exchange.latency().suspend(isSuspended);
        }
    }

    public void setFundingInterval(int instrumentId, long intervalNs) {
        feed.setFundingInterval(instrumentId, intervalNs);
    }

    /** Makes the venues reject the orders for which the test is true. It is called once for each order. */
    public void reject(Predicate<PlaceRequest> orders) {
        gateways.forEach(each -> each.session().reject(orders));
    }

    @Override
    public void readAhead(UpcomingCandles upcoming) {
        candles.splitter().readAhead(upcoming);
    }

    @Override
    public void advance(long nowNs) {
        deferred.release();
        runUntil(nowNs);
        for (final SimulatedExchange exchange : exchanges) {
            exchange.trimHistory();
        }
    }

    /** Advances in one step, as the clock of a cell does after an outage. */
    public void jump(long nowNs) {
        log.at(nowNs);
        advance(nowNs);
    }

    /** Applies a cell file again, and supplies the bars that its strategies lack. */
    public void warmUp(CellConfig cell, HistorySource history) throws IOException {
        new CellApply(desk, cell, ANSWERED_NS, history).apply();
    }

    @Override
    public void trade(CandleStep step) throws IOException {
        for (int i = 0; step.isOpening() && i < step.candles().size(); i++) {
            feed.feedState(step.candles().get(i).instrumentId(), FeedState.SYNCED);
        }
        candles.trade(step);
        longerBars.fill(step);
    }

    /** Adds candles to the strategies' open bars, without moving the clock, prices or orders. */
    public void addToBars(CandleStep step) throws IOException {
        for (final TickCandle candle : step.candles()) {
            if (candle.volumeLots() > 0) {
                candles.addToBars(candle);
            }
        }
        longerBars.fill(step);
    }

    @Override
    public void publish(CandleStep step) {
        closes.publish(step.candles());
    }

    @Override
    public void delist(Shard shard) {
        final int id = shard.instrument().instrumentId();
        final long ticks = instruments.get(id).toVenue(shard.book().bidTicks(), -1);
        final long nowNs = log.nowNs();
        final long lots = shard.instrument().maxQuantityLots();
        suspendLatency(true);
        feed.feedState(id, FeedState.SYNCED);
        feed.bestQuote(nowNs, id, Long.MAX_VALUE, ticks, lots, ticks + 1, lots);
        advance(nowNs); // the strategy's own sale may be waiting for this price
        try {
            commands.execute(new ClosePosition(String.valueOf(shard.shardId()), false));
        } catch (IOException e) {
            // Nothing is left, or too little to trade. The result notes a position that stays open.
        }
        advance(nowNs);
        suspendLatency(false);
        feed.feedState(id, FeedState.STALE);
    }

    @Override
    public long ambiguousCandles() {
        return candles.ambiguousCandles();
    }

    @Override
    public boolean hasPlayedCandles() {
        return candles.hasPlayed();
    }

    @Override
    public long openGapTicks(int instrumentId) {
        final SimulatedInstrument instrument = instruments.get(instrumentId);
        final long ticks = instrument.venueBook().takerShiftTicks();
        return Long.signum(ticks) * instrument.toEngine(Math.abs(ticks));
    }

    @Override
    public ExitRange exitRange(int instrumentId) {
        return candles.exitRange(instrumentId);
    }

    @Override
    public double leverage(Shard shard) {
        return Math.max(1, exchange(shard).leverages().of(shard));
    }

    @Override
    public boolean hasCapital(Shard shard) {
        return exchange(shard).terms().hasCapital(shard.instrument().kind().isSpot() ? Market.SPOT : Market.USDM);
    }

    @Override
    public long liquidations() {
        return Stream.of(exchanges).mapToLong(SimulatedExchange::liquidations).sum();
    }

    /** Processes all requests, reports and timers that are due by a time, in the order of their times. */
    private void runUntil(long nowNs) {
        while (true) {
            for (int i = 0; i < gateways.size(); i++) {
                gateways.get(i).workIfNeeded();
            }
            long venueNs = Long.MAX_VALUE;
            for (final SimulatedExchange exchange : exchanges) {
                venueNs = Math.min(venueNs, exchange.venue().nextDeadlineNs());
            }
            if (splitBeforeTimers(Math.min(venueNs, nowNs))) {
                continue;
            }
            final long engineNs = log.nextDeadlineNs();
            final long nextNs = Math.max(log.nowNs(), Math.min(venueNs, engineNs));
            final long stepNs = Math.min(nextNs, nowNs);
            advanceVenues(stepNs);
            if (nextNs > nowNs) {
                return;
            }
            if (engineNs <= stepNs) {
                log.tick();
            }
        }
    }

    /** If an engine timer is the next thing due by a time, plays the candles up to it, and returns true. */
    private boolean splitBeforeTimers(long untilNs) {
        final long dueNs = log.engine().nextDueNs();
        if (dueNs > untilNs || dueNs <= splitUntilNs || dueNs <= log.nowNs()) {
            return false;
        }
        splitUntilNs = VirtualLog.heartbeatNs(dueNs);
        advanceVenues(dueNs - 1);
        candles.splitAtTimers(splitUntilNs);
        return true;
    }

    private void advanceVenues(long nowNs) {
        log.at(nowNs);
        for (final SimulatedExchange exchange : exchanges) {
            exchange.venue().advance(nowNs, nowNs);
        }
    }

    @Override
    public void attach(EventSink events, StrategyTrace why) {
        log.listen(events);
        log.attach(why);
    }

    /** Decodes events from now on, without the cost of a trace. */
    public void publishTo(EventTap tap) {
        log.tap(tap);
        tap.attach(log.host(), null);
    }

    /** Also decodes events from {@link #attach} on. */
    public PaperCell with(EventTap tap) {
        log.tap(tap);
        return this;
    }

    @Override
    public List<String> shortfalls() {
        return gateways.stream()
                .map(PaperGateway::lastShortfall)
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull)
                .toList();
    }

    @Override
    public List<String> closedGates() {
        return gateways.stream()
                .map(PaperGateway::closedBecause)
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull)
                .toList();
    }

    @Override
    public Commands commands() {
        return commands;
    }

    @Override
    public void resume() throws IOException {
        commands.resume(new Commands(VirtualDesk.approver(log), ANSWERED_NS));
    }

    @Override
    public MarketData market() {
        return feed;
    }

    /** The operator's session. */
    VirtualDesk desk() {
        return desk;
    }

    /** A shard's account at its exchange. */
    public PaperAccount account(Shard shard) {
        return gateways.stream()
                .filter(each -> each.accountId() == shard.account().accountId())
                .findFirst()
                .orElseThrow()
                .session()
                .account();
    }

    @Override
    public EngineState engine() {
        return log.state();
    }
}
