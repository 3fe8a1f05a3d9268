package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.FillFractions;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.protection.Protection;

/** What owners hold. A side is that of the orders which close the position, and lots are never negative. */
final class Holdings {
    private Holdings() {}

    /** In whole steps of a market order. */
    static long lots(Shard shard, int ownerId, Side side) {
        return toStep(shard, exactLots(shard, ownerId, side));
    }

    static long lots(SyntheticOrder order) {
        return lots(order.shard(), order.ownerId(), order.side());
    }

    static long exactLots(Shard shard, int ownerId, Side side) {
        final long units = -side.sign() * shard.owners().units(ownerId);
        return units <= 0 ? 0 : units / shard.instrument().unitsPerLot();
    }

    /** A live attempt still claims a lot that it has partly filled, so that lot counts as held. Cancelling would strand its rest. */
    static long exactLots(SyntheticOrder order) {
        final Shard shard = order.shard();
        final long units = -order.side().sign() * shard.owners().units(order.ownerId())
                + (order.attempt().state().isFinal() ? 0 : FillFractions.attemptUnits(order));
        return units <= 0 ? 0 : units / shard.instrument().unitsPerLot();
    }

    static long toStep(Shard shard, long lots) {
        return lots <= 0 ? 0 : lots - lots % OrderSizes.stepLots(shard);
    }

    static Side closingSide(Shard shard, int ownerId) {
        return shard.owners().units(ownerId) < 0 ? Side.BUY : Side.SELL;
    }

    /** The most that an order's next attempt may close. That is either its owner's position or unowned coins, never both. */
    static long closableLots(SyntheticOrder order) {
        final Shard shard = order.shard();
        final long lots = exactLots(order);
        if (hasWalletPart(order)) {
            return toStep(
                    shard,
                    sellsWallet(order)
                            ? unownedLots(shard, order.leavesLots())
                            : Math.min(lots, Protection.coveredLots(order)));
        }
        final boolean isPlainLimit =
                !order.role().isExit() && !order.terms().type().isAtMarket();
        return isPlainLimit ? lots - lots % shard.instrument().quantityStepLots() : toStep(shard, lots);
    }

    static boolean hasWalletPart(SyntheticOrder order) {
        return order.purpose().extraLots() > 0 && isSpotSale(order.shard(), order.side());
    }

    /** Whether only an exit's part for unowned coins is left. It then claims no position. */
    static boolean sellsWallet(SyntheticOrder order) {
        return hasWalletPart(order) && Protection.coveredLots(order) == 0;
    }

    /** The entry part of a stop-and-reverse. */
    static long openingLots(Shard shard, OrderTerms terms) {
        return isSpotSale(shard, terms.side()) ? 0 : terms.purpose().extraLots();
    }

    static long openingLots(SyntheticOrder order) {
        return openingLots(order.shard(), order.terms());
    }

    static boolean isSpotSale(Shard shard, Side side) {
        return side == Side.SELL && shard.instrument().kind().isSpot();
    }

    /** The positions of all owners on a side. Opposite positions do not offset them. */
    static long grossUnits(Shard shard, Side side) {
        long units = 0;
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            units += Math.max(0, -side.sign() * shard.owners().units(owner.id()));
        }
        return units;
    }

    static long grossLots(Shard shard, Side side) {
        return grossUnits(shard, side) / shard.instrument().unitsPerLot();
    }

    /** The coins in the positions of all shards that share this one's wallet. */
    static long ownedUnits(Shard shard) {
        long units = 0;
        for (int i = 0; i < shard.accounts().walletShardCount(); i++) {
            units += grossUnits(shard.accounts().walletShard(i), Side.SELL);
        }
        return units;
    }

    /** The wallet's coins that are in no position; negative if it has fewer than the positions. */
    static long unownedUnits(Shard shard) {
        return Math.max(0, shard.accounts().heldUnits()) - ownedUnits(shard);
    }

    static long unownedLots(Shard shard) {
        return unownedLots(shard, Long.MAX_VALUE / 2);
    }

    /** Up to a maximum, which also applies until the venue has reported the wallet. */
    static long unownedLots(Shard shard, long maxLots) {
        return shard.accounts().isHeldKnown()
                ? Math.clamp(unownedUnits(shard) / shard.instrument().unitsPerLot(), 0, maxLots)
                : maxLots;
    }

    /** The number of owners with a position. */
    static int holders(Shard shard) {
        int count = 0;
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            count += isFlat(shard, owner.id()) ? 0 : 1;
        }
        return count;
    }

    static boolean isFlat(Shard shard, int ownerId) {
        return lots(shard, ownerId, closingSide(shard, ownerId)) == 0;
    }
}
