package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import org.jspecify.annotations.Nullable;

/** The part of a position that no portfolio holds, which operators and tick strategies share. */
final class SharedPart {
    private SharedPart() {}

    /**
     * To be called after a trade has been booked in the ledger.
     *
     * @param strategyId {@link SyntheticOrder#NO_STRATEGY} for an operator's order, a liquidation or a correction
     * @param unitsBefore the shard's position before the trade
     * @param order null if the trade has none, and below behaviour level 8
     */
    static void onTrade(
            Shard shard,
            int strategyId,
            long priceTicks,
            long unitsBefore,
            long feeUnits,
            @Nullable SyntheticOrder order) {
        final long units = shard.position().units() - unitsBefore;
        final PortfolioLeg owner = shard.owners().find(strategyId);
        final boolean cannotOpen = order != null && shard.owners().end() > 0 && cannotOpen(order);
        if (owner != null) {
            final long excess = cannotOpen
                    ? units - Owner.closingPart(units, owner.position().units())
                    : 0;
            final long othersUnits = excess == 0
                    ? 0
                    : excess
                            - closeOthers(
                                    shard, owner, priceTicks, shard.owners().sharedUnits(shard) - units, excess);
            owner.book(priceTicks, units - othersUnits, feeUnits);
        } else if (cannotOpen) {
            closeOthers(shard, null, priceTicks, shard.owners().sharedUnits(shard) - units, units);
        } else if (shard.owners().end() > 0
                && (order == null ? strategyId == SyntheticOrder.NO_STRATEGY : takesFromPortfolios(order))) {
            closePortfolios(
                    shard,
                    null,
                    priceTicks,
                    units - Owner.closingPart(units, shard.owners().sharedUnits(shard) - units),
                    order != null);
        }
        if (order != null && shard.owners().end() > 0 && shard.positionSide() != PositionSide.NET) {
            settleEarlyCloses(shard, priceTicks);
        }
        shard.lostStops().onTrade(shard);
        shard.owners().unowned().clearIfClosed(shard);
    }

    /** Whether a fill beyond the owner's part has closed the positions of others, because the venue let the order only reduce. */
    private static boolean cannotOpen(SyntheticOrder order) {
        return order.isBackstop()
                || !order.shard().positionSide().permits(order.side().sign())
                || (order.attempt().isReduceOnly()
                        && (order.shard().owners().isExit(order) || (order.closesShareOnly() && !order.isEntry())));
    }

    /** An operator's plain order does. Otherwise the stop of a position that an operator has closed would open the opposite one. */
    private static boolean takesFromPortfolios(SyntheticOrder order) {
        return (order.strategyId() == SyntheticOrder.NO_STRATEGY && !order.closesShareOnly())
                || onlyCloses(order.shard(), order.side());
    }

    /** A close that was reported before its entry leaves a part on the side that hedge mode forbids, until that entry is booked. */
    private static void settleEarlyCloses(Shard shard, long priceTicks) {
        for (int id = 0; id < shard.owners().end(); id++) {
            final PortfolioLeg leg = shard.owners().find(id);
            if (leg != null && !shard.positionSide().permits(leg.position().units())) {
                leg.book(priceTicks, -leg.position().units(), 0);
            }
        }
        final long shared = shard.owners().sharedUnits(shard);
        if (!shard.positionSide().permits(shared)) {
            closePortfolios(shard, null, priceTicks, shared, false);
        }
    }

    /** Whether owners cannot hold opposite positions: on spot, and in hedge mode. */
    private static boolean isOneSided(Shard shard) {
        return shard.instrument().kind().isSpot() || shard.positionSide() != PositionSide.NET;
    }

    /** Whether a side can only take from the position. Beyond the shared part, a tick strategy then takes from the portfolios. */
    static boolean onlyCloses(Shard shard, Side side) {
        return shard.instrument().kind().isSpot()
                ? side == Side.SELL
                        && shard.accounts().heldUnits() <= shard.position().units()
                : !shard.positionSide().permits(side.sign());
    }

    /** Whether this is a tick strategy that must leave the portfolios' positions alone, because their stops need them. */
    static boolean isLimitedToShare(Shard shard, int strategyId) {
        return shard.owners().end() > 0
                && strategyId != SyntheticOrder.NO_STRATEGY
                && shard.owners().find(strategyId) == null
                && isOneSided(shard);
    }

    /** Closes the shared part, then the portfolios, and last what they are already closing. Returns the units that closed nothing. */
    private static long closeOthers(
            Shard shard, @Nullable PortfolioLeg owner, long priceTicks, long sharedBefore, long units) {
        final long rest =
                closePortfolios(shard, owner, priceTicks, units - Owner.closingPart(units, sharedBefore), true);
        return closePortfolios(shard, owner, priceTicks, rest, false);
    }

    /**
     * Returns the units that closed nothing.
     *
     * @param sparesExits whether a strategy keeps the quantity that it is already closing
     */
    private static long closePortfolios(
            Shard shard, @Nullable PortfolioLeg except, long priceTicks, long units, boolean sparesExits) {
        long rest = units;
        for (int id = 0; rest != 0 && id < shard.owners().end(); id++) {
            final PortfolioLeg leg = shard.owners().find(id);
            final long part = leg == null || leg == except
                    ? 0
                    : Owner.closingPart(
                            rest,
                            sparesExits ? leg.unclaimedUnits() : leg.position().units());
            if (leg != null && part != 0) {
                leg.book(priceTicks, part, 0);
                rest -= part;
            }
        }
        return rest;
    }

    /** The quantity that an owner can close with orders on a side; not positive if there is none. */
    static long closableLots(Shard shard, int strategyId, Side side) {
        final PortfolioLeg leg = shard.owners().find(strategyId);
        if (isLimitedToShare(shard, strategyId)) {
            return -side.sign() * shard.owners().sharedLots(shard);
        }
        return leg != null
                ? -side.sign() * leg.lots()
                : Math.max(
                        -side.sign() * shard.position().lots(),
                        -side.sign() * shard.owners().sharedLots(shard));
    }

    /** The quantity that all owners together can close with orders on a side. Opposite positions do not offset it. */
    static long closableLots(Shard shard, Side side) {
        return Math.max(
                Math.max(0, -side.sign() * shard.owners().sharedLots(shard))
                        + shard.owners().portfolioLots(side),
                -side.sign() * shard.position().lots());
    }

    /** Whether an order closes more than the venue's net position, because a portfolio strategy holds the opposite one. */
    static boolean isOffset(SyntheticOrder order) {
        final long netLots = -order.side().sign() * order.shard().position().lots();
        return order.leavesLots() > netLots
                && order.leavesLots() <= closableLots(order.shard(), order.strategyId(), order.side());
    }
}
