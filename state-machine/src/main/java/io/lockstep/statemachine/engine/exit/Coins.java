package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Bookkeeper;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.risk.ExitRules;

/** Rule 3: spot positions never have more coins than their wallet, and a sale of the holder's own coins opens no short. */
final class Coins {
    private final Bookkeeper bookkeeper;
    private final OrderWorker worker;
    private final RoleClassifier classifier;
    private final Outputs out;
    private final TradeEnds ends;
    private final ExitRules rules;

    private final Transfers transfers = new Transfers();

    Coins(ExitParts parts, RoleClassifier classifier, TradeEnds ends) {
        this.ends = ends;
        rules = parts.risk().exitRules();

        bookkeeper = parts.bookkeeper();
        worker = parts.desk().worker();
        out = parts.out();
        this.classifier = classifier;
    }

    /** How much of an outside sale reduces no position. To be called before it is booked. */
    long unownedPart(Shard shard, long soldUnits) {
        if (!shard.accounts().isHeldKnown() && rules.separateMoney()) {

            // The wallet will show what the owners have lost. Recovered entries wait in the suspense account.
            return soldUnits
                    - Math.clamp(
                            shard.owners().suspenseUnits()
                                    - shard.owners().unowned().units(),
                            0,
                            soldUnits);
        }
        final long beyondSuspense =
                Math.max(0, soldUnits - Math.max(0, shard.owners().suspenseUnits()));
        final long unownedUnits = Math.clamp(Holdings.unownedUnits(shard), 0, beyondSuspense);
        return Math.max(unownedUnits, soldUnits - Holdings.grossUnits(shard, Side.SELL));
    }

    /** The same for an order that only closes. */
    static long unownedPart(SyntheticOrder sale, long soldUnits) {
        final Shard shard = sale.shard();
        final long heldUnits = sale.ownerId() == Owner.ANY
                ? Holdings.grossUnits(shard, Side.SELL)
                : shard.owners().units(sale.ownerId());
        return Holdings.sellsWallet(sale) ? soldUnits : soldUnits - Math.clamp(heldUnits, 0, soldUnits);
    }

    /** Whether what the operator sells beyond all positions is known to be the holder's own coins. */
    boolean areCapital(Shard shard) {
        return shard.accounts().isHeldKnown() && shard.instrument().kind().isSpot() && rules.separateMoney();
    }

    boolean isOperatorShort(Shard shard) {
        return areCapital(shard) && shard.owners().units(Owner.OPERATOR) < 0;
    }

    /** Whether the operator has sold with an exit that buys the coins back, and so means to be short. */
    private static boolean hasBuyBack(Shard shard) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.ownerId() == Owner.OPERATOR
                    && order.side() == Side.BUY
                    && order.role().isExit()) {
                return true;
            }
        }
        return false;
    }

    /** False if the wallet has the coins of all positions and of all open sales besides, and nothing is short that may not be. */
    boolean needsReview(Shard shard) {
        if (!shard.instrument().kind().isSpot()) {
            return false;
        }
        final long offeredUnits = Money.multiply(
                shard.exposure().workingLots(Side.SELL), shard.instrument().unitsPerLot());
        final long operatorUnits = shard.owners().units(Owner.OPERATOR);
        return operatorUnits < shard.owners().operator().position().units()
                || (operatorUnits < 0 && areCapital(shard))
                || (shard.accounts().isHeldKnown()
                        && (offeredUnits == Money.OVERFLOW || Holdings.unownedUnits(shard) < offeredUnits));
    }

    void review(Shard shard) {
        if (!needsReview(shard)) {
            return;
        }
        final long suspenseUnits = shard.owners().suspenseUnits();
        if (suspenseUnits < 0) {
            writeOff(shard, suspenseUnits);
        }
        if (isOperatorShort(shard) && !hasBuyBack(shard)) {
            writeOff(shard, shard.owners().units(Owner.OPERATOR));
        }
        final long missingUnits = shard.accounts().isHeldKnown() ? -Holdings.unownedUnits(shard) : 0;
        if (missingUnits > 0) {
            writeOff(shard, Math.min(missingUnits, Holdings.grossUnits(shard, Side.SELL)));
        }
        if (shard.accounts().isHeldKnown()
                && shard.exposure().workingLots(Side.SELL)
                        > -missingUnits / shard.instrument().unitsPerLot()) {
            cancelUncoveredSales(shard);
        }
    }

    /** A sale was accepted for coins that have left since. It must not take those of other owners instead. */
    private void cancelUncoveredSales(Shard shard) {
        long spareLots = shard.accounts().heldUnits() / shard.instrument().unitsPerLot();
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            // A sale that is being cancelled still claims its owner's coins, which therefore count as not withheld.
            final long lots = Claims.isLeaving(order)
                    ? Math.min(order.reservedLots(), Holdings.exactLots(shard, order.ownerId(), Side.SELL))
                    : order.reservedLots();
            spareLots -= order.side() == Side.SELL ? lots : 0;
        }
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.side() == Side.SELL
                    && order.reservedLots() > 0
                    && order.ownerId() != Owner.ANY
                    && !order.role().reduces()
                    && !Claims.isLeaving(order)
                    && Holdings.ownedUnits(shard) > Math.max(0, shard.owners().units(order.ownerId()))
                    && classifier.withheldUnits(shard, order.strategyId(), order.terms())
                                    / shard.instrument().unitsPerLot()
                            > spareLots) {
                spareLots += order.reservedLots();
                worker.cancel(order, RejectReason.BALANCE);
            }
        }
    }

    /** If the value at the mid price overflows, the entry price is used, because a later quote causes no review. */
    private void writeOff(Shard shard, long units) {
        if (units != 0
                && !writeOffAt(shard, units, Transfers.valuationTicks(shard))
                && shard.owners().completeExits()) {
            writeOffAt(shard, units, Transfers.entryTicks(shard));
        }
    }

    private boolean writeOffAt(Shard shard, long units, long ticks) {
        if (!bookkeeper.bookWriteOff(shard, units, ticks)) {
            return false;
        }
        transfers.begin(-units, ticks);
        transfers.reduceSuspense(shard);
        transfers.reduceAll(shard);
        Transfers.finish(shard);
        out.positionChanged(shard);
        ends.afterTransfer(shard, ExitPolicy.Commands.NO_OWNER);
        return true;
    }
}
