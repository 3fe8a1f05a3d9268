package io.lockstep.simulation.stops;

import io.lockstep.codecs.outbox.FillOrigin;
import io.lockstep.codecs.log.PositionAssignedDecoder;
import io.lockstep.codecs.log.TransferReportDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.simulation.stops.Order.Role;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.Mark;
import io.lockstep.simulation.world.TradedWorld;
import java.util.List;

/** Books fills and transfers to their owners (rules 1 to 4), and compares the result with the listed positions. */
record Ownership(CellRecord cell) {
    private static final long LOT = TradedWorld.UNITS_PER_LOT;

    void onFill(FillAppliedDecoder fill, UserView view) {
        final ShardRecord shard = cell.shards.get(fill.shardId());
        final int side = CellRecord.sign(fill.side());
        final long feeUnits = shard.isSpot && side > 0 && cell.setup.rules().isBuyFeeInBase() ? fill.feeUnits() : 0;
        final long units = side * fill.quantityLots() * LOT - feeUnits;
        final Order lost = cell.lost.onFill(fill);
        final Order order = lost != null ? lost : cell.orders.get(fill.orderId());
        if (lost != null) {
            onRecovered(lost, shard.holding(lost.holding.owner), units, view);
        } else if (order == null) {
            onOutsideTrade(shard, units, shard.isHedged || fill.fillOrigin() != FillOrigin.ORDER, view);
        } else {
            order.liveLots -= fill.attempt() == order.attempt ? Math.min(order.liveLots, fill.quantityLots()) : 0;
            if (order.isExit()) { onExit(order, fill.quantityLots(), units, view);
 } else if (order.isSentReduceOnly && order.isOvertaken && !order.terms.isForShard() && fill.quantityLots() > order.heldLots()) {
   cell.verdicts.exempt(Exemption.OVERTAKEN);
   bookExcess(order.holding, within(units, -order.holding.units), units, view);
 } else {
                onPlain(order, units, view);
            }
        }
        shard.fills++; shard.walletUnits += units;
        if (shard.isSpot && cell.verdicts.isEnforcing() && order != null && order.isOvertaken && shard.walletUnits + shard.dustUnits < shard.ownedUnits()) {
            cell.verdicts.exempt(Exemption.OVERTAKEN); // the coins that it offered have left, so it has sold others
            reduce(shard, Math.max(0, shard.walletUnits) - shard.ownedUnits(), view);
        }
        overtakeWalletExits(shard, order == null || !order.isExit() ? units : 0);
        shard.suspenseUnits = within(shard.suspenseUnits, shard.holding(Holding.OPERATOR).units);
        if ((order == null ? !shard.isSpot : order.isShardClose() && !order.exceedsShard) && isFlat(shard, view)) {
            flatten(shard, view);
        }
        if (shard.dustUnits > 0) {
            compare(shard, view.positions(shard.id));
        }
    }

    /** Remainders whose owner is open can decide it either way. */
    private static boolean isFlat(ShardRecord shard, UserView view) {
        final long doubtUnits = shard.isSpot ? shard.dustUnits : 0;
        return Math.abs(shard.netUnits()) < shard.stepUnits() + (view.positions(shard.id).isEmpty() ? doubtUnits : -doubtUnits);
    }

    void flatten(ShardRecord shard, UserView view) {
        shard.poolRemainders();
        shard.holdings.forEach(holding -> take(holding, -holding.units));
        if (!view.positions(shard.id).isEmpty()) {
            cell.verdicts.fail(
                    Checker.CLOSED, "shard " + shard.id + " was closed, but its owners keep positions (rule 2)");
        }
    }

    private static void overtakeWalletExits(ShardRecord shard, long units) {
        shard.orders().forEach(each -> each.isOvertaken |= units < 0 && shard.isSpot && (each.walletLots > 0 || !each.terms.onlyReduces()));
    }

    private void onOutsideTrade(ShardRecord shard, long units, boolean onlyReduces, UserView view) {
        final Holding operator = shard.holding(Holding.OPERATOR);
        if (shard.isSpot && units < 0) {
            final long ofSuspense = within(units, -shard.suspenseUnits);
            final long rest = Math.min(0, units - ofSuspense + shard.unownedUnits());
            shard.suspenseUnits += ofSuspense;
            take(operator, ofSuspense);
            reduce(shard, rest, view);
        } else {
            final long opened = closeUnreported(shard, reduce(shard, units, view), onlyReduces, view);
shard.suspenseUnits += opened;
            take(operator, opened);
        }
    }

    private void onRecovered(Order lost, Holding holding, long units, UserView view) {
        if (lost.isExit()) {
            holding.spareLots += Math.abs(units) / LOT;
        }
        if (holding.isOperator() && !lost.isExit() && lost.children.isEmpty()) {
            take(holding, reduce(holding.shard, units, view));
        } else if (lost.wasForWallet || (lost.wasReducing && within(units, -holding.units) != units)) {
            cell.verdicts.exempt(Exemption.RECOVERED_EXCESS);
            bookExcess(holding, lost.wasForWallet ? 0 : within(units, -holding.units), units, view);
        } else {
            take(holding, units);
        }
    }

    private void onPlain(Order order, long units, UserView view) {
        final Holding holding = order.holding;

        final long before = holding.against(-order.side);
        order.children.forEach(child -> child.entryLots = 0);
        final long rest = holding.isOperator() && (order.children.isEmpty() || holding.shard.isHedged)
                ? closeUnreported(holding.shard, reduce(holding.shard, units, view), order.isSentReduceOnly, view) : closeSuspense(order, units, view);
        take(holding, holding.shard.isSpot && units < 0 && order.isShardClose() ? 0 : rest);
        final long added = holding.against(-order.side) - before;
        order.hasAdded |= added > 0;
        holding.wantsStop |= holding.isPortfolio && added > 0 && !holding.isStopCancelled;
        for (Order child : order.children) {
            child.promisedLots += Math.min(added, Math.abs(units) / LOT);
            child.entryLots = child.partner == null && !order.hasAdded ? order.filledLots + Math.abs(units) / LOT : 0;
        }
    }

    private void onExit(Order order, long lots, long units, UserView view) {
        final Holding holding = order.holding;
        final long excess = lots - order.maxLots() - order.entryLots;
        if (excess > 0 && order.isOvertaken) {
            cell.verdicts.exempt(Exemption.OVERTAKEN);
        } else if (excess > 0) {
            cell.verdicts.fail(
                    order.role == Role.BACKSTOP ? Checker.BACKSTOPPED : Checker.EXITED,
                    order + " has traded " + excess + " lots beyond its position (rule 4)");
        }
        if (order.role == Role.BACKSTOP
                && holding.orders.stream().anyMatch(each -> each.role == Role.STOP && each.isTriggered)) {
            cell.verdicts.mark(Mark.BOTH_STOPS_FIRED);
        }
        if (order.role == Role.BACKSTOP || (order.role == Role.CLOSE && !holding.isOperator())) {
            holding.spareLots += lots;
        }
        final long ownLots = order.sellsWallet
                ? Math.clamp(lots - holding.shard.freeLots(), 0, order.heldLots())
                : Math.min(lots, order.heldLots());
        final boolean sellsUnowned =
                holding.shard.isSpot && order.side < 0 && (holding.isOperator() || order.role == Role.BACKSTOP);
        order.deduct(ownLots, lots - ownLots);
        if (order.partner != null) {
            order.partner.onPartnerFill(ownLots, lots - ownLots);
        }
        if (excess > 0) {
            bookExcess(holding, within(units, -holding.units), units, view);
        } else {
            holding.add(sellsUnowned ? -ownLots * LOT : closeSuspense(order, units, view));
        }
        if (sellsUnowned && ownLots < lots) {
            holding.shard.poolRemainders();
        }
    }

    /** What an overtaken exit trades beyond its position closes other owners' positions, or reverses its own. */
    private void bookExcess(Holding holding, long own, long units, UserView view) {
        holding.shard.poolRemainders();
        take(holding, own);
        final long rest = takeAsListed(holding.shard.holdings, units - own, view);
        if (!holding.shard.isSpot) {
            holding.add(rest);
        }
    }

    /** Where the rules allow several divisions, follows the listed one. Returns the rest. */
    private static long takeAsListed(List<Holding> holdings, long units, UserView view) {
        long rest = units;
        for (Holding each : holdings) {
            rest -= take(each, within((listedLots(each, view) - each.shard.inSteps(each.lots())) * LOT, rest));
        }
        return rest;
    }

    /** What a reduction trades beyond all positions has closed an entry whose fill is not reported yet. Returns the rest. */
    private long closeUnreported(ShardRecord shard, long units, boolean onlyReduces, UserView view) {
        if (!onlyReduces || shard.isSpot || shard.orders().noneMatch(each -> each.side * units < 0 && each.liveLots > 0)) {
            return units;
        }
        cell.verdicts.exempt(Exemption.OUT_OF_ORDER);
        return takeAsListed(shard.holdings.stream().filter(each -> !each.isOperator()).toList(), units, view);
    }

    /** Returns what is left of a fill that may be older than the trade which opened the suspense account's position. */
    private long closeSuspense(Order order, long units, UserView view) {
        final ShardRecord shard = order.holding.shard;
        final long ofSuspense = within(units, -shard.suspenseUnits);
        if (ofSuspense == 0 || order.holding.isOperator() || order.fillsBefore == shard.fills) {
            return units;
        }
        cell.verdicts.exempt(Exemption.OUT_OF_ORDER);
        shard.poolRemainders();
        final long taken = ofSuspense - takeAsListed(List.of(shard.holding(Holding.OPERATOR)), ofSuspense, view);
        shard.suspenseUnits += taken;
        return units - taken;
    }

    void onTransfer(TransferReportDecoder transfer, UserView view) {
        cell.ofAccount(transfer.accountId())
                .filter(shard -> shard.isSpot && TradedWorld.base(shard.id).equals(transfer.asset()))
                .forEach(shard -> {
                    reduce(shard, Math.min(0, transfer.amountUnits() + shard.unownedUnits()), view);
                    shard.walletUnits += transfer.amountUnits();
                    overtakeWalletExits(shard, transfer.amountUnits());
                    shard.suspenseUnits = within(shard.suspenseUnits, shard.holding(Holding.OPERATOR).units);
                });
    }

    void onAssign(PositionAssignedDecoder request, UserView view) {
        final ShardRecord shard = cell.shards.get(request.shardId());
        final Holding from = shard.holding(request.fromStrategyId());
        final Holding to = shard.holding(request.toStrategyId());
        final long units = request.quantityLots() == 0 ? from.units : -from.exitSide() * request.quantityLots() * LOT;
        if (from != to) {
            final int side = from.exitSide();
            final boolean hasStop = from.sum(
                            side,
                            each -> each.role == Role.STOP && each.triggerTicks > 0 && !each.isTriggered,
                            each -> shard.inSteps(each.owedPositionLots()))
                    > 0;
            if (hasStop
                    && view.positions(shard.id).stream()
                            .anyMatch(each -> each.owner() == to.owner
                                    && side * each.lots() < 0
                                    && each.state().equals("NONE"))) {
                cell.verdicts.fail(Checker.PROTECTED, to + " was assigned a position without its stop (rule 1)");
            }
            from.spareLots += Math.abs(units) / LOT;
            List.copyOf(from.orders).forEach(order -> order.readOwner(view));
            take(from, -units);
            take(to, units);
        }
        shard.suspenseUnits -= from.isOperator() && from != to
                ? within(units, shard.suspenseUnits)
                : 0;
    }

    /** Takes a trade from the owners in the order of rule 2, and returns the rest, which opens a position. */
    private long reduce(ShardRecord shard, long units, UserView view) {
        final int side = Long.signum(units);

        final List<Holding> holders =
                shard.holdings.stream().filter(each -> side * each.units < 0).toList();
        long rest = units;
        if (!holders.isEmpty()) {
            shard.poolRemainders();
        }
        if (holders.size() > 1
                && holders.stream().anyMatch(each -> each.orders.stream().anyMatch(order -> isClosing(order, side)))) {
            cell.verdicts.exempt(Exemption.REDUCED_WHILE_CLOSING);
            for (Holding holder : holders) {
                rest -= take(
                        holder,
                        within(
                                within((listedLots(holder, view) - shard.inSteps(holder.lots())) * LOT, -holder.units),
                                rest));
            }
        }
        for (Holding holder : holders) {
            rest -= take(holder, within(rest, -holder.units));
        }
        return rest;
    }

    private static boolean isClosing(Order order, int side) {
        return order.side == side
                && order.role != Role.BACKSTOP
                && (order.isExit() || !order.terms.isForShard())
                && (order.isDue() || order.liveLots > 0);
    }

    /** Changes a position by something other than one of its exits. */
    private static long take(Holding holding, long units) {
        holding.orders.forEach(order -> order.isOvertaken |= order.liveLots > 0 && order.side * units > 0);
        holding.add(units);
        return units;
    }

    /** Before level 9 the operator and the tick strategies shared a position. The raise divides it, and must keep its stops. */
    void onLevelRaised(ShardRecord shard, UserView view) {
        view.positions(shard.id).forEach(position -> shard.holding(position.owner()));
        // Level 8 can sell a portfolio's coins for another owner, and the raise writes them off.
        final boolean lacksCoins = shard.isSpot && shard.walletUnits < shard.ownedUnits();
        for (Holding holding : shard.holdings) { if (!holding.isPortfolio || lacksCoins) {
                holding.units = listedLots(holding, view) * LOT;
            }
            holding.toCloseLots = 0;
            // Level 8 can drop the stop of an entry in flight, and the raise cannot bring it back.
            holding.wantsStop &= holding.hadStop
                    || view.positions(shard.id).stream()
                            .noneMatch(each -> each.owner() == holding.owner
                                    && each.state().equals("NONE"));
        }
        shard.suspenseUnits = view.positions(shard.id).stream().anyMatch(each -> each.state().equals("UNOWNED")) ? shard.holding(Holding.OPERATOR).units : 0;
        shard.dustUnits += shard.isSpot && cell.setup.rules().isBuyFeeInBase() ? shard.stepUnits() : 0;
        for (Order order : shard.orders().toList()) {
            order.readOwner(view);
            order.terms = view.order(order.id); order.role = order.terms.isForShard() ? Role.PLAIN : order.role; order.isReleased |= (order.isCancelling || order.hasReason) && order.liveLots > 0; // the earlier level is ending it
 order.isObsolete = false;
            order.isOvertaken = true;
            if (order.parent != null) { order.isTriggered &= order.attempt > 0; // level 8 arms it only when its entry has ended
 order.promisedLots = Math.min(order.leavesLots, Math.min(order.parent.filledLots, order.heldLots()));
            } else if (order.isExit() && !order.terms.onlyReduces()) { order.entryLots = order.leavesLots; order.promisedLots = 0; } else if (order.isExit() && !order.isEnded) {
                order.entryLots = 0; order.walletLots = order.terms.extraLots(); order.promisedLots = Math.max(0, order.leavesLots - order.walletLots);
            }
        }
    }

    /** After a difference, the checker continues from the listed position. */
    void compare(ShardRecord shard, List<UserView.Position> listed) {
        listed.forEach(position -> shard.holding(position.owner()));
        for (Holding holding : shard.holdings) {
            final long lots = listedLots(holding, listed);
            if (shard.inSteps(lots) != shard.inSteps(holding.lots())) {
                final long least = lots > 0 ? lots * LOT : lots * LOT - shard.stepUnits() + 1;
                final long most = lots < 0 ? lots * LOT : lots * LOT + shard.stepUnits() - 1;
                final long difference = Math.clamp(holding.units, least, most) - holding.units;
                if (shard.dustUnits > 0 && Math.abs(difference) <= shard.dustUnits + LOT) {
                    cell.verdicts.exempt(Exemption.DUST);
                    take(holding, difference);
                } else {
                    cell.verdicts.fail(
                            Checker.OWNED,
                            holding + " is listed with " + lots + " lots, but holds " + holding.lots()
                                    + " (rules 1 to 3)");
                    take(holding, lots * LOT - holding.units);
                }
            }
        }
    }

    private static long listedLots(Holding holding, UserView view) {
        return listedLots(holding, view.positions(holding.shard.id));
    }

    private static long listedLots(Holding holding, List<UserView.Position> listed) {
        for (UserView.Position position : listed) {
            if (position.owner() == holding.owner) {
                return position.lots();
            }
        }
        return 0;
    }

    /** The part of a signed quantity that lies between 0 and a signed limit. */
    private static long within(long units, long limit) {
        return Math.clamp(units, Math.min(0, limit), Math.max(0, limit));
    }
}
