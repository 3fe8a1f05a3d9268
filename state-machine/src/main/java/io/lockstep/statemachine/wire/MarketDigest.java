package io.lockstep.statemachine.wire;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.DepthSide;
import io.lockstep.statemachine.engine.market.MarginBrackets;
import io.lockstep.statemachine.engine.market.OrderFilters;

/**
 * A digest of what the engine knows and no event tells: the markets. Orders, positions and leases need none, because
 * each of their changes is an event and so in the chain. It is taken at every checkpoint, so it reads the best levels
 * only; a snapshot's checksum covers the rest.
 */
final class MarketDigest {
    private static final int LEVELS = 4;

    private final StateHash digest = new StateHash();

    long of(EngineState state) {
        digest.reset();
        digest.add(state.clock().nowNs());
        for (int id = 0; id < state.books().end(); id++) {
            final Book book = state.books().find(id);
            if (book != null) {
                addBook(book);
            }
        }
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null) {
                digest.add(shard.position().costUnits());
                if (shard.isMarginReported()) {
                    addMargin(shard);
                }
            }
        }
        return digest.value();
    }

    private void addMargin(Shard shard) {
        digest.add(shard.marginMode().ordinal());
        digest.add(shard.leverage());
        final MarginBrackets brackets = shard.brackets();
        for (int tier = 0; tier < brackets.size(); tier++) {
            digest.add(brackets.floorUnits(tier));
            digest.add(brackets.maintenancePpm(tier));
            digest.add(brackets.deductionUnits(tier));
        }
    }

    private void addBook(Book book) {
        digest.add(book.updatedNs());
        digest.add(book.quoteSequence());
        digest.add(book.bidTicks());
        digest.add(book.bidLots());
        digest.add(book.askTicks());
        digest.add(book.askLots());
        digest.add(book.depthSequence());
        digest.add(book.lastTradeTicks());
        digest.add(book.markTicks());
        digest.add(book.fundingRatePpb());
        addSide(book.bids());
        addSide(book.asks());
        addFilters(book.instrument().filters());
    }

    /** Default filters add nothing, so logs without filters keep their hashes. */
    private void addFilters(OrderFilters filters) {
        if (!filters.isDefault()) {
            digest.add(filters.minPriceTicks());
            digest.add(filters.maxPriceTicks());
            digest.add(filters.marketMinLots());
            digest.add(filters.marketMaxLots());
            digest.add(filters.marketStepLots());
            digest.add((filters.marketHasMinNotional() ? 1 : 0) + (filters.marketHasMaxNotional() ? 2 : 0));
        }
    }

    private void addSide(DepthSide side) {
        digest.add(side.size());
        for (int level = 0; level < Math.min(LEVELS, side.size()); level++) {
            digest.add(side.priceTicks(level));
            digest.add(side.quantityLots(level));
        }
    }
}
