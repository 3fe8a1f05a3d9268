package io.lockstep.statemachine.wire;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgeValues;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.DepthSide;
import io.lockstep.statemachine.engine.market.FinerStep;
import io.lockstep.statemachine.engine.market.MarginBrackets;
import io.lockstep.statemachine.engine.market.OrderFilters;
import io.lockstep.statemachine.engine.portfolio.Owner;

/**
 * A digest of the state that no event reveals, mainly order books. Orders, positions and leases need none, because each of their
 * changes is an event in the hash chain. It is taken at every checkpoint, so it reads only the best levels; a snapshot's checksum
 * covers the rest.
 */
final class MarketDigest {
    private static final int WINDOW = 16;
    private static final int LEVELS = 4;

    private final StateHash digest = new StateHash();
    private final HedgeValues.Visitor addValue = value -> {
        digest.add(value);
        return value;
    };

    long of(EngineState state) {
        return of(state, 0, 0, Math.max(state.books().end(), state.shards().end()));
    }

    /** Covers {@link #WINDOW} ids of books and of shards, so its cost does not depend on how many there are. */
    long ofWindow(EngineState state, long checkpointIndex) {
        return of(
                state,
                windowStart(state.books().end(), checkpointIndex),
                windowStart(state.shards().end(), checkpointIndex),
                WINDOW);
    }

    /** Consecutive checkpoints take turns on the ids below {@code end}. */
    private static int windowStart(int end, long checkpointIndex) {
        return (int) (checkpointIndex % Math.max(1, Math.ceilDiv(end, WINDOW))) * WINDOW;
    }

    private long of(EngineState state, int firstBook, int firstShard, int count) {
        digest.reset();
        digest.add(state.clock().nowNs());
        for (int id = firstBook; id < Math.min(firstBook + count, state.books().end()); id++) {
            final Book book = state.books().find(id);
            if (book != null) {
                addBook(book);
            }
        }
        for (int id = firstShard;
                id < Math.min(firstShard + count, state.shards().end());
                id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null) {
                digest.add(shard.position().costUnits());
                addOwners(shard);
                if (shard.isMarginReported()) {
                    addMargin(shard);
                }
            }
        }
        return digest.value();
    }

    private void addOwners(Shard shard) {
        for (Owner owner = shard.owners().operator();
                owner != null && shard.owners().areSeparate();
                owner = owner.next()) {
            if (owner.position().units() != 0) {
                digest.add(owner.id());
                digest.add(owner.position().units());
            }
            final HedgedPosition hedge = owner.hedge();
            if (hedge != null) {
                HedgeValues.visit(hedge, addValue);
            }
        }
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
        final FinerStep step = book.instrument().finerStep();
        if (step.exists()) {
            digest.add(step.stepUnits());
            digest.add(step.minimumUnits());
        }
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
