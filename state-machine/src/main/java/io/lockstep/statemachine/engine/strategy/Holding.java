package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.market.Book;

/** A strategy's own position and PnL on a shard. Amounts are in 10^-8 of the settlement asset. */
public final class Holding {
    private final Shard shard;
    private final Position position;

    Holding(Shard shard, int strategyId) {
        position = shard.owners().get(strategyId).view();
        this.shard = shard;
    }

    /** Negative for a short position. */
    public long lots() {
        return position.lots();
    }

    /** The average entry price, without fees and rounded down; 0 if the position is flat. */
    public long averageTicks() {
        final long costUnits = Math.abs(position.costUnits());
        final long units = Math.abs(position.units());
        return costUnits == 0 || units == 0 ? 0 : shard.instrument().ticksOf(costUnits, units);
    }

    /** Realised PnL after funding and fees. Fees in a third asset, such as BNB, are not included. */
    public long realisedUnits() {
        return position.realisedUnits() + position.fundingUnits() - position.feesUnits();
    }

    /** Unrealised PnL at the best bid or ask, before the closing fee; 0 if there is no quote. */
    public long unrealisedUnits() {
        final Book book = shard.book();
        final long priceTicks = position.units() > 0 ? book.bidTicks() : book.askTicks();
        return position.units() == 0 || priceTicks == 0 ? 0 : position.unrealisedUnits(shard.instrument(), priceTicks);
    }

    /** Realised plus unrealised PnL. */
    public long profitUnits() {
        return realisedUnits() + unrealisedUnits();
    }
}
