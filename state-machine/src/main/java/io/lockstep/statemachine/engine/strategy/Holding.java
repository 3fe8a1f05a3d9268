package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.market.Book;

/**
 * The position and PnL of a shard, taken from the ledger. Amounts are in 10^-8 of the settlement asset.
 *
 * <p>A shard has one position, which all strategies and operators on that shard share. A strategy that needs its own
 * position needs its own account.
 */
public final class Holding {
    private final Shard shard;

    Holding(Shard shard) {
        this.shard = shard;
    }

    /** Negative for a short position. */
    public long lots() {
        return shard.position().lots();
    }

    /** The average entry price, without fees and rounded down; 0 if the position is flat. */
    public long averageTicks() {
        final Position position = shard.position();
        final long costUnits = Math.abs(position.costUnits());
        final long units = Math.abs(position.units());
        return costUnits == 0 || units == 0 ? 0 : shard.instrument().ticksOf(costUnits, units);
    }

    /** Realised PnL after funding and fees. Fees in a third asset, such as BNB, are not included. */
    public long realisedUnits() {
        final Position position = shard.position();
        return position.realisedUnits() + position.fundingUnits() - position.feesUnits();
    }

    /** Unrealised PnL at the best bid or ask, before the closing fee; 0 if there is no quote. */
    public long unrealisedUnits() {
        final Position position = shard.position();
        final Book book = shard.book();
        final long priceTicks = position.units() > 0 ? book.bidTicks() : book.askTicks();
        return position.units() == 0 || priceTicks == 0 ? 0 : position.unrealisedUnits(shard.instrument(), priceTicks);
    }

    /** Realised plus unrealised PnL. */
    public long profitUnits() {
        return realisedUnits() + unrealisedUnits();
    }
}
