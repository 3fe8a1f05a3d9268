package io.lockstep.backtest.cell;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.commands.ClosePosition;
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
import io.lockstep.venue.exchange.BacktestControls;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Execution;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The engine, the order gateway's core and the paper venue in one thread, with nothing between them but the venue's latency. */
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
            Fees fees,
            Latency latency,
            Map<String, Long> startUnits,
            AccountTerms terms,
            List<List<TickCandle>> longerCandles) {
        public Settings(
                List<FeedInstrument> instruments,
                CellConfig cell,
                Fees fees,
                Latency latency,
                Map<String, Long> startUnits) {
            this(instruments, cell, fees, latency, startUnits, AccountTerms.DEFAULT, List.of());
        }
    }

    /** Sets up an account at the venue before its gateway starts. */
    @FunctionalInterface
    public interface Opening {
        void prepare(int accountId, PaperAccount account, Listings listings);
    }

    /** What has no answer by then never gets one: the log answers at once. */
    private static final long ANSWERED_NS = TimeUnit.SECONDS.toNanos(1);

    /** The venue keeps at least this many ended orders and trades, for the gateway's queries. */
    private static final int HISTORY = 1_024;

    private final VirtualLog log;
    private final PaperVenue venue;
    private final VirtualFeed feed;
    private final Latency latency;
    private final VirtualDesk desk;
    private final Commands commands;
    private final List<PaperGateway> gateways = new ArrayList<>();
    private final Slots<SimulatedInstrument> instruments = new Slots<>();
    private final BacktestControls venueDesk;
    private final MarginMonitor margins;
    private final AccountTerms terms;
    private final Leverages leverages;
    private final LongerBars longerBars;
    private final DeferredOrders deferred;
    private final CandleFeed candles;
    private final ClosePublisher closes;
    private final Map<Listing, Long> liquidatedNs = new HashMap<>();
    private long trimmedAtOrders;
    private long liquidations;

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
        venue = PaperVenue.unwritten(
                startNs, new Listings(settings.instruments), settings.fees, settings.latency, settings.startUnits);
        latency = settings.latency;
        venueDesk = venue.backtestControls();
        margins = new MarginMonitor(venueDesk);
        feed = new VirtualFeed(log, venue.marketData(), instruments);
        if (opening != null) {
            settings.instruments.forEach(feed::keepUnits);
        }
        venue.listings().all().forEach(listing -> define(listing, settings));
        deferred = new DeferredOrders(log.state(), instruments, venueDesk);
        candles = new CandleFeed(log, venueDesk, settings.latency, instruments, deferred, () -> runUntil(log.nowNs()));
        terms = settings.terms;
        leverages = new Leverages(terms, log.state(), instruments);
        longerBars = new LongerBars(settings.longerCandles, log.state(), instruments);
        closes = new ClosePublisher(log, instruments);
        desk = new VirtualDesk(log);
        try {
            CellSetup.apply(settings.cell, desk, log.state(), ANSWERED_NS);
        } catch (IOException e) {
            throw makers.explain(e);
        }
        commands = new Commands(desk, ANSWERED_NS);
        final DirectOrders direct =
                new DirectOrders(log, venue, settings.fees, settings.latency, instruments, margins, leverages);
        CellSetup.accounts(settings).forEach((id, market) -> {
            gateways.add(new PaperGateway(id, market, log, venue, deferred, direct, margins));
            if (!terms.hasCapital(market)) {
                CellSetup.withdraw(gateways.getLast().session().account(), market, settings.startUnits);
            }
            if (opening != null) {
                opening.prepare(id, gateways.getLast().session().account(), venue.listings());
            }
        });
        venue.listen(this::onExecution);
        venue.listenToFunding((account, income, _) -> {
            margins.onBooking();
            gateways.forEach(each -> each.session().onFunding(account, income));
        });
        gateways.forEach(PaperGateway::start);
        candles.start();
        closes.start();
    }

    private void define(Listing listing, Settings settings) {

        feed.define(CellSetup.withoutDelisting(CellSetup.withFee(listing, settings)));
        final Book book = log.state().books().find(listing.instrumentId());
        if (book != null) {
            instruments.put(
                    listing.instrumentId(), new SimulatedInstrument(venue.book(listing), book, margins.add(listing)));
        }
    }

    private void onExecution(Execution execution) {
        if (execution.trade() != null) {
            instruments.get(execution.order().listing().instrumentId()).margin().onFill(log.nowNs());
        } else if (execution.kind() == Execution.Kind.NEW && execution.order().isForced()) {
            // A large position is closed by several orders at once, one for each margin bracket.
            final Long previousNs = liquidatedNs.put(execution.order().listing(), execution.timeNs());
            liquidations += previousNs == null || previousNs != execution.timeNs() ? 1 : 0;
        }
        for (int i = 0; i < gateways.size(); i++) {
            gateways.get(i).session().onExecution(execution);
        }
    }

    @Override
    public void advance(long nowNs) {
        deferred.release();
        runUntil(nowNs);
        if (venue.orders().receivedCount() - trimmedAtOrders >= HISTORY) {
            trimmedAtOrders = venue.orders().receivedCount();
            venueDesk.trimHistory(HISTORY);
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
        latency.suspend(true);
        feed.feedState(id, FeedState.SYNCED);
        feed.bestQuote(nowNs, id, Long.MAX_VALUE, ticks, lots, ticks + 1, lots);
        advance(nowNs); // the strategy's own sale may be waiting for this price
        try {
            commands.execute(new ClosePosition(String.valueOf(shard.shardId()), false));
        } catch (IOException e) {
            // Nothing is left, or too little to trade. The result notes a position that stays open.
        }
        advance(nowNs);
        latency.suspend(false);
        feed.feedState(id, FeedState.STALE);
    }

    @Override
    public long ambiguousCandles() {
        return candles.ambiguousCandles();
    }

    @Override
    public ExitRange exitRange(int instrumentId) {
        return candles.exitRange(instrumentId);
    }

    @Override
    public double leverage(Shard shard) {
        return Math.max(1, leverages.of(shard));
    }

    @Override
    public boolean hasCapital(Shard shard) {
        return terms.hasCapital(shard.instrument().kind().isSpot() ? Market.SPOT : Market.USDM);
    }

    @Override
    public long liquidations() {
        return liquidations;
    }

    /** Processes all requests, reports and timers that are due by a time, in the order of their times. */
    private void runUntil(long nowNs) {
        while (true) {
            for (int i = 0; i < gateways.size(); i++) {
                gateways.get(i).workIfNeeded();
            }
            final long venueNs = venue.nextDeadlineNs();
            final long engineNs = log.nextDeadlineNs();
            final long nextNs = Math.max(log.nowNs(), Math.min(venueNs, engineNs));
            final long stepNs = Math.min(nextNs, nowNs);
            log.at(stepNs);
            venue.advance(stepNs, stepNs);
            if (nextNs > nowNs) {
                return;
            }
            if (engineNs <= stepNs) {
                log.tick();
            }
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

    public PaperVenue venue() {
        return venue;
    }

    @Override
    public EngineState engine() {
        return log.state();
    }
}
