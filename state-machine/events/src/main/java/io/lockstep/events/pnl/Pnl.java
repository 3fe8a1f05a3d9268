package io.lockstep.events.pnl;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Position;

/**
 * Profit and loss, in 10^-8 of one asset.
 *
 * @param realisedUnits before fees and funding
 * @param unrealisedUnits of the open position, at the mid price
 * @param feesUnits paid
 * @param fundingUnits received; negative if paid
 */
public record Pnl(long realisedUnits, long unrealisedUnits, long feesUnits, long fundingUnits) {
    public static final Pnl ZERO = new Pnl(0, 0, 0, 0);

    /** A shard's PnL since it was defined, in its settlement asset and without fees in other assets. */
    public static Pnl of(Shard shard) {
        final Position position = shard.position();
        return new Pnl(position.realisedUnits(), unrealisedUnits(shard), position.feesUnits(), position.fundingUnits());
    }

    /** At the mid price, or its estimate for a hedged leg without quotes; 0 without a price. */
    public static long unrealisedUnits(Shard shard) {
        return unrealisedUnits(shard, shard.position().units(), shard.position().costUnits());
    }

    /** The same for any position in the shard's instrument. */
    public static long unrealisedUnits(Shard shard, long units, long costUnits) {
        final long ticks = shard.book().reportedTicks();
        if (units == 0 || ticks == 0) {
            return 0;
        }
        final long valueUnits = shard.instrument().valueUnits(ticks, units);
        return valueUnits == Money.OVERFLOW ? Money.OVERFLOW : Money.add(valueUnits, -costUnits);
    }

    public Pnl plus(Pnl other) {
        return new Pnl(
                realisedUnits + other.realisedUnits,
                unrealisedUnits + other.unrealisedUnits,
                feesUnits + other.feesUnits,
                fundingUnits + other.fundingUnits);
    }

    public Pnl minus(Pnl other) {
        return new Pnl(
                realisedUnits - other.realisedUnits,
                unrealisedUnits - other.unrealisedUnits,
                feesUnits - other.feesUnits,
                fundingUnits - other.fundingUnits);
    }

    /** Net PnL, after fees and funding. */
    public long totalUnits() {
        return realisedUnits + unrealisedUnits - feesUnits + fundingUnits;
    }
}
