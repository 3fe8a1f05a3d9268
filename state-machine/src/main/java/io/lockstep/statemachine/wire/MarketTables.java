package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.WireEnums.code;
import static io.lockstep.statemachine.wire.WireEnums.require;

import io.lockstep.codecs.snapshot.BracketsRowDecoder;
import io.lockstep.codecs.snapshot.BracketsRowEncoder;
import io.lockstep.codecs.snapshot.DepthRowDecoder;
import io.lockstep.codecs.snapshot.DepthRowEncoder;
import io.lockstep.codecs.snapshot.FeedsRowDecoder;
import io.lockstep.codecs.snapshot.FeedsRowEncoder;
import io.lockstep.codecs.snapshot.FinerStepRowDecoder;
import io.lockstep.codecs.snapshot.FinerStepRowEncoder;
import io.lockstep.codecs.snapshot.InstrumentKind;
import io.lockstep.codecs.snapshot.InstrumentRowDecoder;
import io.lockstep.codecs.snapshot.InstrumentRowEncoder;
import io.lockstep.codecs.snapshot.InstrumentStatus;
import io.lockstep.codecs.snapshot.MarketOriginRowDecoder;
import io.lockstep.codecs.snapshot.MarketOriginRowEncoder;
import io.lockstep.codecs.snapshot.OrderFiltersRowDecoder;
import io.lockstep.codecs.snapshot.OrderFiltersRowEncoder;
import io.lockstep.codecs.snapshot.Venue;
import io.lockstep.statemachine.engine.Engine;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.BookFeeds;
import io.lockstep.statemachine.engine.market.DepthSide;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.market.FinerStep;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.MarginBrackets;
import io.lockstep.statemachine.engine.market.MarketOrigin;
import io.lockstep.statemachine.engine.market.OrderFilters;
import io.lockstep.statemachine.engine.order.Side;
import org.jspecify.annotations.Nullable;

/** The tables of a snapshot that tell of markets: instruments, with the tops and the levels of their books. */
final class MarketTables {
    /** Writes them. */
    static final class Writer {
        private final SnapshotRows rows;
        private final DepthRowEncoder depthRow = new DepthRowEncoder();

        Writer(SnapshotRows rows) {
            this.rows = rows;
        }

        void write(EngineState state) {
            for (int id = 0; id < state.books().end(); id++) {
                final Book book = state.books().find(id);
                if (book != null) {
                    instrument(book);
                    feeds(book.feeds());
                    brackets(book.brackets());
                    origin(book.origin());
                    filters(book.instrument().filters());
                    finerStep(book.instrument().finerStep());
                    depth(book.bids(), io.lockstep.codecs.snapshot.Side.BUY);
                    depth(book.asks(), io.lockstep.codecs.snapshot.Side.SELL);
                }
            }
        }

        private void instrument(Book book) {
            final Instrument instrument = book.instrument();
            rows.done(rows.begin(new InstrumentRowEncoder())
                    .instrumentId(instrument.instrumentId())
                    .venue(Venue.get(code(instrument.venue())))
                    .kind(InstrumentKind.get(code(instrument.kind())))
                    .priceExponent((byte) instrument.priceExponent())
                    .quantityExponent((byte) instrument.quantityExponent())
                    .status(InstrumentStatus.get(code(instrument.status())))
                    .priceStepTicks(instrument.priceStepTicks())
                    .quantityStepLots(instrument.quantityStepLots())
                    .minQuantityLots(instrument.minQuantityLots())
                    .maxQuantityLots(instrument.maxQuantityLots())
                    .minNotionalUnits(instrument.minNotionalUnits())
                    .maxNotionalUnits(instrument.maxNotionalUnits())
                    .contractUnits(instrument.contractUnits())
                    .bandUpPpm(instrument.bandUpPpm())
                    .bandDownPpm(instrument.bandDownPpm())
                    .makerFeePpm(instrument.makerFeePpm())
                    .takerFeePpm(instrument.takerFeePpm())
                    .fundingIntervalNs(instrument.fundingIntervalNs())
                    .expiryNs(instrument.expiryNs())
                    .symbol(instrument.symbol())
                    .baseAsset(instrument.baseAsset())
                    .quoteAsset(instrument.quoteAsset())
                    .settleAsset(instrument.settleAsset())
                    .feedState(io.lockstep.codecs.snapshot.FeedState.get(code(book.feedState())))
                    .sourceId(book.sourceId())
                    .updatedNs(book.updatedNs())
                    .lastTradeTicks(book.lastTradeTicks())
                    .depthSequence(book.depthSequence())
                    .quoteSequence(book.quoteSequence())
                    .bidTicks(book.bidTicks())
                    .bidLots(book.bidLots())
                    .askTicks(book.askTicks())
                    .askLots(book.askLots())
                    .markTicks(book.markTicks())
                    .indexTicks(book.indexTicks())
                    .fundingRatePpb(book.fundingRatePpb())
                    .nextFundingNs(book.nextFundingNs())
                    .markedNs(book.markedNs()));
        }

        private void feeds(BookFeeds feeds) {
            final int count = feeds.size();
            if (feeds.isNew()) {
                return;
            }
            final FeedsRowEncoder row = rows.begin(new FeedsRowEncoder())
                    .isShared(SnapshotRows.flag(feeds.isShared()))
                    .unfinishedId(feeds.unfinishedId())
                    .tradeId(feeds.tradeId())
                    .tradeGapNs(feeds.tradeGapNs())
                    .markSourceId(feeds.markSourceId());
            final FeedsRowEncoder.FeedsEncoder group = row.feedsCount(count);
            for (int i = 0; i < count; i++) {
                final BookFeeds.Feed feed = feeds.at(i);
                group.next()
                        .sourceId(feed.sourceId())
                        .state(io.lockstep.codecs.snapshot.FeedState.get(code(feed.state())))
                        .depthSequence(feed.depthSequence())
                        .tradeId(feed.tradeId())
                        .isDoubted(SnapshotRows.flag(feed.isDoubted()))
                        .heardNs(feed.heardNs());
            }
            rows.done(row);
        }

        private void origin(MarketOrigin origin) {
            if (origin != MarketOrigin.UNKNOWN) {
                rows.done(rows.begin(new MarketOriginRowEncoder())
                        .marketOrigin(io.lockstep.codecs.snapshot.MarketOrigin.get(code(origin))));
            }
        }

        private void finerStep(FinerStep step) {
            if (step.exists()) {
                rows.done(rows.begin(new FinerStepRowEncoder())
                        .stepUnits(step.stepUnits())
                        .minimumUnits(step.minimumUnits()));
            }
        }

        private void filters(OrderFilters filters) {
            if (!filters.isDefault()) {
                rows.done(rows.begin(new OrderFiltersRowEncoder())
                        .minPriceTicks(filters.minPriceTicks())
                        .maxPriceTicks(filters.maxPriceTicks())
                        .marketMinLots(filters.marketMinLots())
                        .marketMaxLots(filters.marketMaxLots())
                        .marketStepLots(filters.marketStepLots())
                        .marketHasMinNotional(SnapshotRows.flag(filters.marketHasMinNotional()))
                        .marketHasMaxNotional(SnapshotRows.flag(filters.marketHasMaxNotional())));
            }
        }

        private void brackets(MarginBrackets brackets) {
            if (brackets.size() == 0) {
                return;
            }
            final BracketsRowEncoder row = rows.begin(new BracketsRowEncoder());
            final BracketsRowEncoder.BracketsEncoder group = row.bracketsCount(brackets.size());
            for (int tier = 0; tier < brackets.size(); tier++) {
                group.next()
                        .floorUnits(brackets.floorUnits(tier))
                        .maintenancePpm(brackets.maintenancePpm(tier))
                        .deductionUnits(brackets.deductionUnits(tier));
            }
            rows.done(row);
        }

        private void depth(DepthSide side, io.lockstep.codecs.snapshot.Side wireSide) {
            int level = 0;
            do {
                final int count = Math.min(SnapshotRows.GROUP, side.size() - level);
                final DepthRowEncoder.LevelsEncoder levels = rows.begin(depthRow)
                        .side(wireSide)
                        .isCut(SnapshotRows.flag(side.isCut()))
                        .horizonTicks(side.isCut() ? side.horizonTicks() : 0)
                        .levelsCount(count);
                for (int i = 0; i < count; i++) {
                    levels.next().priceTicks(side.priceTicks(level + i)).quantityLots(side.quantityLots(level + i));
                }
                rows.done(depthRow);
                level += count;
            } while (level < side.size());
        }
    }

    /** Reads them: levels belong to the instrument that came last. */
    static final class Reader {
        private final Engine engine;
        private final EngineState state;
        private @Nullable Book book;

        Reader(Engine engine, EngineState state) {
            this.engine = engine;
            this.state = state;
        }

        int instrument(InstrumentRowDecoder row) {
            SnapshotReader.must(engine.configuration().onInstrument(new InstrumentRowView(row)));
            book = state.books().find(row.instrumentId());
            if (book != null) {
                book.restore(
                        require(FeedState.values(), row.feedStateRaw()),
                        row.sourceId(),
                        row.updatedNs(),
                        row.lastTradeTicks(),
                        row.depthSequence());
                book.restoreTop(row.quoteSequence(), row.bidTicks(), row.bidLots(), row.askTicks(), row.askLots());
                book.restoreMark(
                        row.markTicks(), row.indexTicks(), row.fundingRatePpb(), row.nextFundingNs(), row.markedNs());
            }
            return row.encodedLength();
        }

        int feeds(FeedsRowDecoder row) {
            final BookFeeds feeds = SnapshotReader.latest(book).feeds();
            feeds.restore(row.isShared() != 0, row.unfinishedId(), row.tradeId(), row.tradeGapNs(), row.markSourceId());
            final FeedsRowDecoder.FeedsDecoder group = row.feeds();
            while (group.hasNext()) {
                group.next();
                feeds.restoreFeed(
                        group.sourceId(),
                        require(FeedState.values(), group.stateRaw()),
                        group.depthSequence(),
                        group.tradeId(),
                        group.isDoubted() != 0,
                        group.heardNs());
            }
            return row.encodedLength();
        }

        int origin(MarketOriginRowDecoder row) {
            SnapshotReader.latest(book).restoreOrigin(require(MarketOrigin.values(), row.marketOriginRaw()));
            return row.encodedLength();
        }

        int finerStep(FinerStepRowDecoder row) {
            SnapshotReader.latest(book).instrument().finerStep().set(row.stepUnits(), row.minimumUnits());
            return row.encodedLength();
        }

        int filters(OrderFiltersRowDecoder row) {
            SnapshotReader.latest(book)
                    .instrument()
                    .filters()
                    .prices(row.minPriceTicks(), row.maxPriceTicks())
                    .marketLots(row.marketMinLots(), row.marketMaxLots(), row.marketStepLots())
                    .marketNotional(row.marketHasMinNotional() != 0, row.marketHasMaxNotional() != 0);
            return row.encodedLength();
        }

        int brackets(BracketsRowDecoder row) {
            final MarginBrackets brackets = SnapshotReader.latest(book).brackets();
            final BracketsRowDecoder.BracketsDecoder group = row.brackets();
            while (group.hasNext()) {
                group.next();
                brackets.add(group.floorUnits(), group.maintenancePpm(), group.deductionUnits());
            }
            return row.encodedLength();
        }

        int depth(DepthRowDecoder row) {
            final Book current = SnapshotReader.latest(book);
            final Side side = require(Side.values(), row.sideRaw());
            if (row.isCut() != 0) {
                current.restoreHorizon(side, row.horizonTicks());
            }
            final DepthRowDecoder.LevelsDecoder levels = row.levels();
            while (levels.hasNext()) {
                levels.next();
                current.restoreLevel(side, levels.priceTicks(), levels.quantityLots());
            }
            return row.encodedLength();
        }
    }

    private MarketTables() {}
}
