package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Books;
import io.lockstep.statemachine.engine.market.DepthUpdate;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.market.MarketOrigin;
import io.lockstep.statemachine.engine.market.OrderFilters;
import io.lockstep.statemachine.engine.order.FillFractions;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.outbox.Outbox;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.time.EngineClock;

/** What feeds say: into the books, and on to the strategies. */
final class MarketHandler implements MarketInputs {
    private final Limits limits;
    private final EngineClock clock;
    private final Books books;
    private final Slots<Shard> shards;
    private final Outbox outbox;
    private final SyntheticOrders orders;
    private final OrderDesk desk;
    private final StrategyRuntime strategies;
    private final Levels levels;
    private final Outputs out;

    MarketHandler(
            Limits limits,
            EngineClock clock,
            Books books,
            Slots<Shard> shards,
            Outbox outbox,
            SyntheticOrders orders,
            OrderDesk desk,
            StrategyRuntime strategies,
            Levels levels,
            Outputs out) {
        this.limits = limits;
        this.clock = clock;
        this.books = books;
        this.shards = shards;
        this.outbox = outbox;
        this.orders = orders;
        this.desk = desk;
        this.strategies = strategies;
        this.levels = levels;
        this.out = out;
    }

    /** How many levels each side of a book keeps. One that is left out is not told again before it changes. */
    private int depthLevels() {
        return levels.has(Behaviour.WHOLE_BOOKS) ? (int) Limit.DEPTH_LEVELS.ceiling() : limits.of(Limit.DEPTH_LEVELS);
    }

    /** Whether one market may have several feeds. */
    private boolean mayBeSeveral() {
        return levels.has(Behaviour.SEVERAL_FEEDS);
    }

    @Override
    public RejectReason onBestQuote(
            int sourceId,
            long receiveTimeNs,
            int instrumentId,
            long venueSequence,
            long bidTicks,
            long bidLots,
            long askTicks,
            long askLots) {
        final Book book = books.find(instrumentId);
        if (book == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (mayBeSeveral() && !book.takesQuote(sourceId, venueSequence)) {
            return RejectReason.NONE;
        }
        final RejectReason reason = book.onQuote(clock.nowNs(), venueSequence, bidTicks, bidLots, askTicks, askLots);
        if (reason == RejectReason.NONE) {
            outbox.cause(receiveTimeNs);
            desk.onPrice(book, TriggerBy.QUOTE);
            strategies.onQuote(instrumentId);
        }
        return reason;
    }

    @Override
    public RejectReason onDepth(int sourceId, long receiveTimeNs, DepthUpdate update) {
        final Book book = books.find(update.instrumentId());
        if (book == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (mayBeSeveral() && !book.takesDepth(sourceId, update, clock.nowNs())) {
            return RejectReason.NONE;
        }
        final RejectReason reason = book.onDepth(clock.nowNs(), update, depthLevels());
        if (reason == RejectReason.NONE && !update.hasMore()) {
            outbox.cause(receiveTimeNs);
            desk.onPrice(book, TriggerBy.QUOTE);
            strategies.onDepth(update.instrumentId());
        }
        return reason;
    }

    @Override
    public RejectReason onTrade(
            int sourceId,
            long receiveTimeNs,
            int instrumentId,
            Side aggressor,
            long tradeId,
            long priceTicks,
            long quantityLots) {
        final Book book = books.find(instrumentId);
        if (book == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (mayBeSeveral() && !book.takesTrade(sourceId, tradeId, clock.nowNs())) {
            return RejectReason.NONE;
        }
        final RejectReason reason = book.onTrade(clock.nowNs(), priceTicks, quantityLots);
        if (reason == RejectReason.NONE) {
            outbox.cause(receiveTimeNs);
            desk.onPrice(book, TriggerBy.LAST);
            strategies.onTrade(instrumentId, aggressor, priceTicks, quantityLots);
        }
        return reason;
    }

    @Override
    public RejectReason onMarkPrice(
            int sourceId,
            long receiveTimeNs,
            int instrumentId,
            long markTicks,
            long indexTicks,
            long fundingRatePpb,
            long nextFundingNs) {
        final Book book = books.find(instrumentId);
        if (book == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (mayBeSeveral() && !book.takesMark(sourceId, clock.nowNs())) {
            return RejectReason.NONE;
        }
        final long dueNs = book.nextFundingNs();
        final long dueRatePpb = book.fundingRatePpb();
        final RejectReason reason = book.onMark(clock.nowNs(), markTicks, indexTicks, fundingRatePpb, nextFundingNs);
        if (reason == RejectReason.NONE) {
            outbox.cause(receiveTimeNs);
            if (dueNs > 0 && nextFundingNs > dueNs) {
                onFundingTime(book, fundingTimeNs(dueNs, receiveTimeNs), dueRatePpb);
            }
            desk.onPrice(book, TriggerBy.MARK);
            strategies.onMark(instrumentId);
        }
        return reason;
    }

    /**
     * A market that runs ahead of the clock, as a replayed one can, settles funding before the announced time. The
     * feed's receive time then dates the funding, because a mark price can reach the log after later fills.
     */
    private long fundingTimeNs(long dueNs, long receiveTimeNs) {
        return dueNs <= clock.wallNs() ? dueNs : Math.min(clock.orWallNs(receiveTimeNs), clock.wallNs());
    }

    private void onFundingTime(Book book, long timeNs, long ratePpb) {
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null
                    && shard.book() == book
                    && shard.owners().funding().onFundingTime(timeNs, ratePpb)) {
                out.positionChanged(shard);
            }
        }
    }

    @Override
    public RejectReason onCalculationResult(long receiveTimeNs, int strategyId, int calculationIndex, long value) {
        outbox.cause(receiveTimeNs);
        return strategies.onCalculation(strategyId, calculationIndex, value, receiveTimeNs);
    }

    @Override
    public RejectReason onFeedState(int sourceId, int instrumentId, FeedState state, MarketOrigin origin) {
        final Book book = books.find(instrumentId);
        if (book == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (levels.has(Behaviour.LIVE_PRICES_FOR_LIVE_ACCOUNTS) && book.onOrigin(sourceId, state, origin)) {
            out.marketOriginChanged(book);
        }
        final FeedState known = mayBeSeveral() ? book.hear(sourceId, state, clock.nowNs()) : state;
        if (known == null) {
            return RejectReason.OUT_OF_SEQUENCE;
        }
        become(book, known, sourceId);
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onOrderFilters(int instrumentId, OrderFilters filters) {
        final Book book = books.find(instrumentId);
        if (book == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (!filters.isValid()) {
            return RejectReason.INVALID_VALUE;
        }
        book.instrument().filters().copy(filters);
        desk.policy().trades().onRulesChanged(instrumentId);
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onFinerStep(int instrumentId, long step, long minimum) {
        final Book book = books.find(instrumentId);
        if (book == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        final long stepUnits = FillFractions.toUnits(book.instrument(), step);
        final long minimumUnits = FillFractions.toUnits(book.instrument(), minimum);
        if (stepUnits <= 0 || minimumUnits < 0) {
            return RejectReason.INVALID_VALUE;
        }
        book.instrument().finerStep().set(stepUnits, minimumUnits);
        desk.policy().trades().onRulesChanged(instrumentId);
        return RejectReason.NONE;
    }

    private void become(Book book, FeedState state, int sourceId) {
        final boolean changes = book.feedState() != state;
        book.onFeedState(state, sourceId, clock.nowNs());
        if (changes) {
            out.feedChanged(book);
        }
        if (changes && state == FeedState.STALE && levels.has(Behaviour.STALE_QUOTES)) {
            cancelQuotes(book);
        }
    }

    /** A cancel can end other orders of its list, so the search then starts again. */
    private void cancelQuotes(Book book) {
        SyntheticOrder order = orders.firstOpen();
        while (order != null) {
            final SyntheticOrder next = orders.after(order);
            if (order.shard().book() == book) {
                cancelIfEntry(order);
            }
            order = next != null && next.isEnded() ? orders.firstOpen() : next;
        }
    }

    /** An operator's order stays: nothing would place it again after each reconnect of the feed. */
    private void cancelIfEntry(SyntheticOrder order) {
        if (strategies.find(order.strategyId()) == null
                || order.role().reduces()
                || order.isHeld()
                || order.terms().type() != OrderType.LIMIT
                || order.terms().isImmediate()) {
            return;
        }
        final PortfolioLeg leg = order.shard().owners().find(order.strategyId());
        if (leg == null) {
            desk.cancel(order);
        } else if (order.goal() != SyntheticOrder.Goal.CANCEL && !onlyReduces(leg, order)) {
            leg.target().limit().onWithdrawal(order.orderId());
            desk.cancel(order);
        }
    }

    /** On a derivative, a portfolio's plain limit order has the role of an entry even if it closes the position. */
    private static boolean onlyReduces(PortfolioLeg leg, SyntheticOrder order) {
        return order.leavesLots() <= -order.side().sign() * leg.lots();
    }

    /** Nobody feeds any longer what this source fed. */
    void markStale(int sourceId) {
        for (int id = 0; id < books.end(); id++) {
            final Book book = books.find(id);
            if (book != null && book.feedState() != FeedState.STALE) {
                leave(book, sourceId);
            }
        }
    }

    private void leave(Book book, int sourceId) {
        if (mayBeSeveral() && book.feeds().has(sourceId)) {
            final FeedState known = book.hear(sourceId, FeedState.STALE, clock.nowNs());
            become(book, known == null ? FeedState.STALE : known, sourceId);
        } else if (book.feeds().size() == 0 && book.sourceId() == sourceId) {
            become(book, FeedState.STALE, sourceId);
        }
    }
}
