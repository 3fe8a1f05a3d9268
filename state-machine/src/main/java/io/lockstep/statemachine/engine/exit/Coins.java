package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.order.BackstopPlan;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Bookkeeper;
import io.lockstep.statemachine.engine.order.Side;

/** Rule 3: spot positions never have more coins than their wallet, and coins that leave from outside open no short. */
final class Coins {
    private final Bookkeeper bookkeeper;
    private final Outputs out;
    private final Transfers transfers = new Transfers();

    Coins(Bookkeeper bookkeeper, Outputs out) {
        this.bookkeeper = bookkeeper;
        this.out = out;
    }

    /** How much of an outside sale reduces no position. To be called before it is booked. */
    static long unownedPart(Shard shard, long soldUnits) {
        final long beyondSuspense =
                Math.max(0, soldUnits - Math.max(0, shard.owners().suspenseUnits()));
        final long unownedUnits = Math.clamp(Holdings.unownedUnits(shard), 0, beyondSuspense);
        return Math.max(unownedUnits, soldUnits - Holdings.grossUnits(shard, Side.SELL));
    }

    /** The same for an order that only closes. It takes from the position first, up to the part that it protects. */
    static long unownedPart(SyntheticOrder sale, long soldUnits) {
        final Shard shard = sale.shard();
        final long heldUnits = sale.ownerId() == Owner.ANY ? Holdings.grossUnits(shard, Side.SELL) : shard.owners().units(sale.ownerId());
        long walletLots = 0;
        long positionLots = 0;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (sale.isBackstop() ? BackstopPlan.isStopOf(order, sale.ownerId(), Side.SELL) : order == sale) {
                walletLots += order.purpose().extraLots();
                positionLots += Protection.coveredLots(order);
            }
        }
        final long maxUnits = walletLots == 0 ? heldUnits : Math.min(heldUnits, positionLots * shard.instrument().unitsPerLot());
        return soldUnits - Math.clamp(maxUnits, 0, soldUnits);
    }

    void review(Shard shard) {
        if (!shard.instrument().kind().isSpot()) {
            return;
        }
        final long suspenseUnits = shard.owners().suspenseUnits();
        if (suspenseUnits < 0) {
            writeOff(shard, suspenseUnits);
        }
        final long missingUnits = shard.accounts().isHeldKnown() ? -Holdings.unownedUnits(shard) : 0;
        if (missingUnits > 0) {
            writeOff(shard, Math.min(missingUnits, Holdings.grossUnits(shard, Side.SELL)));
        }
    }

    private void writeOff(Shard shard, long units) {
        final long ticks = Transfers.valuationTicks(shard);
        if (units != 0 && bookkeeper.bookWriteOff(shard, units, ticks)) {
            transfers.begin(-units, ticks);
            transfers.reduceSuspense(shard);
            transfers.reduceAll(shard);
            Transfers.finish(shard);
            out.positionChanged(shard);
        }
    }
}
