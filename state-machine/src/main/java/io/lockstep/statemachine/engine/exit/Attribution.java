package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.order.Attempt;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.Trade;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.risk.Valuation;
import io.lockstep.statemachine.engine.time.EngineClock;
import org.jspecify.annotations.Nullable;

/** Rules 1 and 2: whose position a trade changes. */
final class Attribution implements ExitPolicy.Trades {
    /** The highest standard rate of the supported exchanges. */
    private static final long DEFAULT_FEE_PPM = 1_000;

    private final Slots<Shard> shards;
    private final SyntheticOrders orders;
    private final Outputs out;
    private final EngineClock clock;
    private final LostFills lost;
    private final Links links;
    private final NewExits exits;
    private final TradeEnds ends;
    private final Coins coins;
    private final ExitRules rules;
    private final Valuation valuation;
    private final Reconciler reconciler;
    private final HedgedStops hedgedStops;
    private final Transfers transfers = new Transfers();

    // The fill that is being applied: what it has opened for its order's owner, and its order if only the attempt is
    // lost.
    private long openedLots;
    private long filledLots;
    private long bookedUnits;
    private boolean mayPrecedeSuspense;
    private boolean isDivided;
    private int traderId;

    /** The fee that the owner of the order pays alone: at behaviour level 9 all of it, and since then none. */
    private long ownFeeUnits;

    private @Nullable SyntheticOrder recovered;

    Attribution(
            ExitParts parts,
            LostFills lost,
            Links links,
            NewExits exits,
            TradeEnds ends,
            Coins coins,
            Reconciler reconciler) {
        this.ends = ends;
        this.coins = coins;
        rules = parts.risk().exitRules();
        valuation = parts.state().valuation();
        shards = parts.state().shards();
        orders = parts.state().orders();
        out = parts.out();
        clock = parts.state().clock();
        this.lost = lost;
        this.links = links;
        this.exits = exits;
        this.reconciler = reconciler;
        hedgedStops = new HedgedStops(parts.desk().worker(), lost);
    }

    /** A strategy that sells the wallet's coins tracks them as a short position. A plain order does what the venue makes of it. */
    private static boolean onlyCloses(SyntheticOrder order) {
        if (order.role() == OrderRole.REDUCTION) {
            return order.attempt().isReduceOnly() || Roles.mustReduce(order.shard(), order.strategyId(), order.terms());
        }
        final boolean sellsWallet =
                order.ownerId() == Owner.OPERATOR && Holdings.isSpotSale(order.shard(), order.side());
        return order.isBackstop() || (order.role().isExit() && (order.purpose().extraLots() == 0 || sellsWallet));
    }

    @Override
    public long unownedUnits(Shard shard, @Nullable SyntheticOrder order, ExecutionReport fill) {
        if (!Holdings.isSpotSale(shard, order == null ? fill.side() : order.side())
                || (order != null && !onlyCloses(order) && !(isPlainManual(order) && coins.areCapital(shard)))) {
            return 0;
        }
        final long soldUnits = filledUnits(shard, fill);
        if (order == null) {
            final SyntheticOrder known = LostFills.includes(fill) ? lost.order(shard, fill) : null;
            if (known != null) {
                return unownedUnits(shard, known, fill);
            }
            return LostFills.includes(fill) ? 0 : coins.unownedPart(shard, soldUnits);
        }
        return onlyCloses(order)
                ? Coins.unownedPart(order, soldUnits)
                : Math.max(0, soldUnits - Holdings.grossUnits(shard, Side.SELL));
    }

    private static boolean isPlainManual(SyntheticOrder order) {
        return order.ownerId() == Owner.ANY
                || (order.ownerId() == Owner.OPERATOR && order.role() == OrderRole.REDUCTION);
    }

    @Override
    public void attribute(Shard shard, @Nullable SyntheticOrder order, ExecutionReport fill, Trade trade) {
        hedgedStops.beforeFill(shard, order, fill);
        final boolean sharesFee = rules.separateMoney();
        final long feeUnits = trade.feeUnits() + (sharesFee ? convertFee(shard, fill, trade) : 0);
        if (order == null || order.role() != OrderRole.ENTRY || !bookToSoleHolder(order, trade, feeUnits)) {
            transfers.begin(shard.position().units() - trade.unitsBefore(), trade.priceTicks());
            transfers.shareFee(sharesFee ? feeUnits : 0);
            ownFeeUnits = sharesFee ? 0 : feeUnits;
            divide(shard, order, fill, trade);
        }
        shard.owners().funding().onPositionsChanged(clock.orWallNs(fill.venueTimeNs()));
        shard.owners().reviewHedgedStops();
    }

    private void divide(Shard shard, @Nullable SyntheticOrder order, ExecutionReport fill, Trade trade) {
        isDivided = true;
        filledLots = fill.quantityLots();
        bookedUnits = Math.abs(transfers.restUnits());
        // A fill also looks late if the venue's clock has stepped back.
        mayPrecedeSuspense = trade.isLate() && !shard.owners().operator().followsSuspenseTrade(fill.orderId());
        final boolean isLost = order == null && LostFills.includes(fill);
        recovered = isLost ? lost.order(shard, fill) : null;
        final SyntheticOrder known = order == null ? recovered : order;
        traderId = known == null ? ExitPolicy.Commands.NO_OWNER : OwnerStops.ownerOf(known);
        if (known != null) {
            attributeOrder(known, trade);
        } else if (isLost && lost.ownerId(shard, fill) != ExecutionReport.UNKNOWN_OWNER) {
            attributeLost(shard, fill, trade);
        } else if (isLost) {
            attributeUnowned(shard, fill, trade);
        } else {
            attributeOutside(shard, trade.priceTicks(), fill.fillOrigin() != FillOrigin.ORDER);
        }
        if (transfers.restUnits() != 0) {
            shard.owners().operator().onSuspenseTrade(orders.nextOrderId());
        }
        Transfers.finish(shard);
    }

    /** Returns the value of a fee in a third asset at its last price, or an estimate if there is none. */
    private long convertFee(Shard shard, ExecutionReport fill, Trade trade) {
        final long pricedUnits = valuation.feeInSettlement(shard, trade.feeAssetId(), trade.thirdAssetFeeUnits());
        final long valueUnits = pricedUnits == Money.OVERFLOW && trade.thirdAssetFeeUnits() > 0
                ? takerFeeUnits(shard, fill)
                : pricedUnits;
        if (valueUnits == 0 || valueUnits == Money.OVERFLOW) {
            return 0;
        }
        shard.owners().operator().convertFee(trade.feeAssetId(), trade.thirdAssetFeeUnits(), valueUnits);
        return valueUnits;
    }

    private static long takerFeeUnits(Shard shard, ExecutionReport fill) {
        final long valueUnits = shard.instrument().valueUnits(fill.priceTicks(), filledUnits(shard, fill));
        final long feePpm = shard.takerFeePpm() > 0 ? shard.takerFeePpm() : DEFAULT_FEE_PPM;
        return valueUnits == Money.OVERFLOW
                ? valueUnits
                : Money.multiplyDivide(Math.abs(valueUnits), feePpm, Money.PPM);
    }

    private static long filledUnits(Shard shard, ExecutionReport fill) {
        final long lotUnits = shard.instrument().unitsPerLot();
        return Math.max(0, Money.multiply(fill.quantityLots(), lotUnits) + fill.fractionUnits(lotUnits));
    }

    /** The usual case needs no division: the owner's position is the ledger's. Returns whether it applies. */
    private boolean bookToSoleHolder(SyntheticOrder entry, Trade trade, long feeUnits) {
        final Shard shard = entry.shard();
        final Owner owner = shard.owners().get(entry.ownerId());
        if (owner.leg() != null
                || owner.position().costUnits() != trade.costBefore()
                || !shard.owners().isSoleHolder(owner, trade.unitsBefore())) {
            return false;
        }
        owner.follow(shard.position(), trade.realisedUnits(), feeUnits);
        openedLots = 0;
        Transfers.finish(shard);
        return true;
    }

    private void attributeOrder(SyntheticOrder order, Trade trade) {
        final Shard shard = order.shard();
        final int ownerId = order.ownerId();
        final Side opened = order.side().opposite();
        final long unitsBefore = order.side().sign() * transfers.heldUnits(shard, ownerId);
        if (onlyCloses(order) && (order.isBackstop() || order.attempt().isReduceOnly() || isOneSided(shard))) {
            close(shard, ownerId);
        } else if (order.role() == OrderRole.REDUCTION
                && ownerId == Owner.OPERATOR
                && -unitsBefore < Math.abs(transfers.restUnits())) {
            transfers.reduce(shard, ownerId, 0);
            open(shard, Owner.ANY, order.side());
        } else {
            open(shard, ownerId, order.side());
        }
        if (ownerId == Owner.ANY && ExitRules.isOperatorReduction(order.strategyId(), order.terms())) {
            crossIfFlat(shard, trade.priceTicks());
        }
        openedLots = order.role() == OrderRole.ENTRY || ownerId == Owner.ANY
                ? 0
                : Holdings.lots(shard, ownerId, opened)
                        - Holdings.toStep(
                                shard, unitsBefore / shard.instrument().unitsPerLot());
    }

    private static boolean isOneSided(Shard shard) {
        return shard.instrument().kind().isSpot() || shard.positionSide() != PositionSide.NET;
    }

    private void attributeLost(Shard shard, ExecutionReport fill, Trade trade) {
        final int ownerId = fill.ownerId();
        if (cannotOpen(shard, fill)
                || (Holdings.isSpotSale(shard, fill.side())
                        && (ownerId == Owner.OPERATOR || shard.owners().find(ownerId) != null))) {
            close(shard, ownerId);
            if (fill.attempt() == Attempt.BACKSTOP) {
                lost.reportStop(shard, ownerId, fill.side().opposite()); // it may have filled only in part
            }
        } else {
            open(shard, ownerId, fill.side());
            lost.reportStop(shard, shard.owners().get(ownerId).id(), fill.side());
        }
        if (ownerId == Owner.ANY) {
            crossIfFlat(shard, trade.priceTicks());
        }
    }

    /** The entry of a strategy that the log has lost stays in the suspense account, and reduces no other owner's position. */
    private void attributeUnowned(Shard shard, ExecutionReport fill, Trade trade) {
        lost.markUnowned(shard, fill, trade);
        if (fill.ownerId() == ExecutionReport.UNKNOWN_OWNER || cannotOpen(shard, fill)) {
            attributeOutside(shard, trade.priceTicks(), false);
        }
    }

    private static boolean cannotOpen(Shard shard, ExecutionReport fill) {
        return fill.attempt() == Attempt.BACKSTOP
                || !shard.positionSide().permits(fill.side().sign());
    }

    private void attributeOutside(Shard shard, long priceTicks, boolean isReduceOnly) {
        transfers.reduceSuspense(shard);
        transfers.reduceAll(shard);
        if (!shard.instrument().kind().isSpot()) {
            crossIfFlat(shard, priceTicks);
            if (isReduceOnly || !shard.positionSide().permits(transfers.restUnits())) {
                giveToUnreportedEntry(shard);
            }
        }
    }

    /** The trade may open a position. */
    private void open(Shard shard, int ownerId, Side side) {
        if (mayPrecedeSuspense || shard.positionSide() != PositionSide.NET) {
            transfers.reduceSuspense(shard); // an outside trade that closed it was reported first
        }
        if (ownerId == Owner.ANY) {
            transfers.reduceAll(shard);
        }
        final long units = side.sign() * filledLots * shard.instrument().unitsPerLot();
        if (shard.instrument().kind().isSpot()
                && ownerId < Owner.ANY
                && shard.owners().find(ownerId) == null) {
            transfers.give(shard, ownerId, units, 0); // the trade and then a fee in coins, at the ledger's average cost
        }
        transfers.give(shard, ownerId, transfers.restUnits(), ownFeeUnits);
    }

    /** The venue let the trade only reduce, so on a derivative any excess has closed the positions of others. */
    private void close(Shard shard, int ownerId) {
        final boolean isSpot = shard.instrument().kind().isSpot();
        if (ownerId != Owner.ANY) {
            transfers.reduce(shard, ownerId, ownFeeUnits);
        }
        if (ownerId == Owner.ANY || !isSpot) {
            transfers.reduceAll(shard);
        } else if (transfers.restUnits() > 0) {
            // The suspense account is listed with the operator's position, and must not hide coins behind a short.
            transfers.reduce(shard, Owner.OPERATOR, 0);
        }
        if (!isSpot) {
            giveToUnreportedEntry(shard);
        }
    }

    /**
     * A reduction beyond all positions has closed an entry whose fill is not reported yet. If that could be the entry of several owners,
     * the suspense account waits for the fill.
     */
    private void giveToUnreportedEntry(Shard shard) {
        for (SyntheticOrder order = shard.orders().first();
                order != null && transfers.restUnits() != 0;
                order = order.nextInShard()) {
            final long liveUnits = order.side().sign()
                    * order.attempt().liveLots()
                    * shard.instrument().unitsPerLot();
            if (!order.attempt().isDeferred() && order.terms().isImmediate() && !hasRival(order)) {
                transfers.give(shard, order.ownerId(), Owner.closingPart(transfers.restUnits(), liveUnits), 0);
            }
        }
    }

    /** Whether another owner has an order of this side at the venue. An operator's plain order reduces every owner, so it does not count. */
    private static boolean hasRival(SyntheticOrder entry) {
        for (SyntheticOrder order = entry.shard().orders().first(); order != null; order = order.nextInShard()) {
            if (order.side() == entry.side()
                    && order.ownerId() != entry.ownerId()
                    && order.ownerId() != Owner.ANY
                    && order.attempt().liveLots() > 0
                    && !order.attempt().isReduceOnly()
                    && !order.attempt().isDeferred()) {
                return true;
            }
        }
        return false;
    }

    private void crossIfFlat(Shard shard, long priceTicks) {
        if (Holdings.isFlat(shard, Owner.ANY)) {
            transfers.cross(shard, priceTicks);
        }
    }

    @Override
    public void onFill(SyntheticOrder order, long lots) {
        final Shard shard = order.shard();
        if (order.partnerId() != SyntheticOrder.NONE) {
            links.onFill(order, lots);
        }
        if (order.role().isExit()) {
            links.onUnownedSale(order, lots, unbookedLots(shard, bookedUnits == 0 ? lots : filledLots));
        }
        if (openedLots > 0 && order.role() == OrderRole.PROTECTED_ENTRY) {
            links.cover(order, openedLots);
        } else if (openedLots > 0 && Holdings.openingLots(order) > 0) {
            order.purpose().setExtraLots(Math.max(0, order.purpose().extraLots() - openedLots));
        } else if (openedLots > 0
                && (onlyCloses(order) || hasPassedTarget(order))
                && !order.attempt().isReduceOnly()) {
            closeExcess(order);
        } else if (isSignalExit(order)) {
            links.shrinkBrackets(shard, order.ownerId(), order.side(), lots);
        }
        ends.onFill(order, lots);
    }

    /** The part of the current fill that has changed no position. */
    private long unbookedLots(Shard shard, long lots) {
        return lots - bookedUnits / shard.instrument().unitsPerLot();
    }

    /** Whether a portfolio's reduction has opened a position that its target does not ask for, and that has no stop. */
    private static boolean hasPassedTarget(SyntheticOrder order) {
        final PortfolioLeg leg = order.shard().owners().find(order.ownerId());
        return leg != null
                && order.role() == OrderRole.REDUCTION
                && order.side().sign() * leg.target().value() <= 0;
    }

    /** An exit that could not be reduce-only has met a smaller position than it was sent for. */
    private void closeExcess(SyntheticOrder exit) {
        final PortfolioLeg leg = exit.shard().owners().find(exit.ownerId());
        if (leg == null) {
            exits.close(exit.shard(), Owner.OPERATOR, exit.ownerId(), openedLots, false);
        } else if (!leg.target().isClosingOut()) {
            leg.onBackstopFill();
        }
    }

    private static boolean isSignalExit(SyntheticOrder order) {
        return order.terms().type() == OrderType.MARKET
                && order.strategyId() != Owner.OPERATOR
                && order.strategyId() == order.ownerId()
                && order.shard().orders().followPosition()
                && (order.terms().isReduceOnly()
                        || order.shard().instrument().kind().isSpot());
    }

    @Override
    public void afterFill(Shard shard) {
        final SyntheticOrder order = recovered;
        recovered = null;
        if (order != null
                && order.role().isExit()
                && !order.isEnded()
                && !shard.owners().isExit(order)) {
            links.shrinkWalletParts(order, unbookedLots(shard, filledLots));
            links.shrink(order, filledLots);
        } else if (order != null) {
            lost.reportStop(shard, OwnerStops.ownerOf(order), order.side());
        }
        hedgedStops.afterFill(shard);
        if (isDivided) {
            isDivided = false;
            ends.afterTransfer(shard, traderId);
        }
        reconciler.onTrade(shard);
    }

    @Override
    public void onCorrection(Shard shard, long priceTicks, long unitsBefore) {
        transfers.begin(shard.position().units() - unitsBefore, priceTicks);
        attributeOutside(shard, priceTicks, false);
        transfers.give(shard, Owner.OPERATOR, transfers.restUnits(), 0);
        Transfers.finish(shard);
        shard.owners().funding().onPositionsChanged(clock.wallNs());
        out.positionChanged(shard);
        ends.afterTransfer(shard, ExitPolicy.Commands.NO_OWNER);
        reconciler.add(shard);
    }

    @Override
    public void onCoinsLeft(Shard shard) {
        reconciler.onTrade(shard);
    }

    @Override
    public void onRulesChanged(int instrumentId) {
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null && shard.instrument().instrumentId() == instrumentId && reconciler.watches(shard)) {
                markLegs(shard);
                reconciler.add(shard);
            }
        }
    }

    private static void markLegs(Shard shard) {
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            final PortfolioLeg leg = owner.leg();
            if (leg != null) {
                leg.markChanged();
            }
        }
    }
}
