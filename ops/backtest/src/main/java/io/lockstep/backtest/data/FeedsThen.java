package io.lockstep.backtest.data;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.BookFeeds;
import io.lockstep.statemachine.engine.market.Books;
import io.lockstep.statemachine.engine.session.Sources;

/** Where the feeds of a cell stood at a moment: which input of each came last, and what it had told of each market. */
record FeedsThen(Sources sources, Books books) {
    /**
     * A copy, to go on from.
     *
     * @param later knows all instruments that the log has until then, and the cell's limits
     */
    static FeedsThen of(EngineState then, EngineState later) {
        final Sources sources = new Sources(later.limits());
        for (int id = 0; id < then.sources().end(); id++) {
            final Sources.Source source = then.sources().find(id);
            if (source != null) {
                sources.restore(id, source.sessionId(), source.writerId(), source.lastSequence());
            }
        }
        final Books books = new Books(later.limits(), later.levels(), new Assets(later.limits()));
        for (int id = 0; id < later.books().end(); id++) {
            final Book defined = later.books().find(id);
            if (defined != null) {
                books.define(defined.instrument().terms());
            }
            final Book known = then.books().find(id);
            final Book book = books.find(id);
            if (known != null && book != null) {
                copy(known, book);
            }
        }
        return new FeedsThen(sources, books);
    }

    private static void copy(Book from, Book to) {
        to.restore(from.feedState(), from.sourceId(), from.updatedNs(), from.lastTradeTicks(), from.depthSequence());
        to.restoreTop(from.quoteSequence(), from.bidTicks(), from.bidLots(), from.askTicks(), from.askLots());
        to.restoreMark(
                from.markTicks(), from.indexTicks(), from.fundingRatePpb(), from.nextFundingNs(), from.markedNs());
        final BookFeeds feeds = from.feeds();
        to.feeds()
                .restore(
                        feeds.isShared(),
                        feeds.unfinishedId(),
                        feeds.tradeId(),
                        feeds.tradeGapNs(),
                        feeds.markSourceId());
        for (int i = 0; i < feeds.size(); i++) {
            final BookFeeds.Feed feed = feeds.at(i);
            to.feeds()
                    .restoreFeed(
                            feed.sourceId(),
                            feed.state(),
                            feed.depthSequence(),
                            feed.tradeId(),
                            feed.isDoubted(),
                            feed.heardNs());
        }
    }
}
