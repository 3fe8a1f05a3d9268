package io.lockstep.simulation.stops;

import io.lockstep.codecs.log.PositionAssignedDecoder;
import io.lockstep.codecs.log.TransferReportDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.FillOrigin;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.simulation.stops.Order.Role;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.Mark;
import io.lockstep.simulation.world.TradedWorld;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Books fills and transfers to their owners (rules 1 to 4). */
record Ownership(CellRecord cell, Division division) {
    private static final long LOT = TradedWorld.UNITS_PER_LOT;

    void onFill(FillAppliedDecoder fill, UserView view) {
        final ShardRecord shard = cell.shards.get(fill.shardId());
        final int side = CellRecord.sign(fill.side());
        final long feeUnits =
                shard.isSpot && view.asset(fill.feeAssetId()).equals(TradedWorld.base(shard.id)) ? fill.feeUnits() : 0;
        final long units = side * fill.quantityLots() * LOT - feeUnits;
        final Order lost = cell.lost.onFill(fill);
        final Order order = lost != null ? lost : cell.orders.get(fill.orderId());
        final Holding operator = shard.holding(Holding.OPERATOR);
        final boolean mayTakeOfferedCoins =
                order == null || !order.isExit() || order.isOvertakenFor(fill.quantityLots());
        final long longUnits = Math.max(0, operator.units);
        shard.suspenseUnits = Division.within(shard.suspenseUnits, operator.units); // it is a part of that position
        shard.doubtfulSuspenseUnits = Division.within(shard.doubtfulSuspenseUnits, shard.suspenseUnits);
        if (lost != null) {
            onRecovered(lost, shard.recoveredHolding(lost.holding.owner, view), units, view);
            if (shard.isSpot && units < 0 && lost.holding.isOperator()) {
                shard.doubtfulSuspenseUnits = Division.within(shard.doubtfulSuspenseUnits - units, shard.suspenseUnits);
            }
        } else if (order == null) {
            onOutsideTrade(shard, units, shard.isHedged || fill.fillOrigin() != FillOrigin.ORDER, view);
        } else {
            onKnownOrder(order, fill, units, view);
        }
        if (shard.isSpot
                && order != null
                && (cell.orders.containsKey(order.id) // the id of a lost order shows its owner, but not its role
                        || (!order.holding.isOperator() && view.trades(order.holding.owner, shard.id)))
                && (order.isExit() || order.terms.isReduceOnly())
                && order.terms.onlyReduces()
                && order.terms.extraLots() == 0) {
            shard.suspenseUnits += Math.max(0, operator.units - longUnits); // it has bought back more than was sold
        }
        shard.fills++;
        shard.walletUnits += units;
        if (shard.isSpot
                && cell.verdicts.isEnforcing()
                && (shard.walletUnits < units || lost != null || (order != null && order.isOvertaken))
                && shard.walletUnits + shard.dustUnits < shard.ownedUnits()) {
            cell.verdicts.exempt(Exemption.OVERTAKEN); // the coins that it offered or bought have left already
            division.reduce(shard, Math.max(0, shard.walletUnits) - shard.ownedUnits(), view);
        }
        overtakeWalletExits(shard, mayTakeOfferedCoins ? units : 0);
        shard.suspenseUnits = Division.within(shard.suspenseUnits, operator.units);
        if ((order == null
                        ? !shard.isSpot
                        : lost != null ? lost.terms.isForShard() : order.isShardClose() && !order.exceedsShard)
                && isFlat(shard, view)) {
            flatten(shard, view);
        }
        if (shard.dustUnits > 0) {
            correctRemainders(shard, order, fill.quantityLots(), view);
        }
    }

    /** Corrects rounding remainders, and deducts any decrease from the quantity that the filled entry's exits must cover. */
    private void correctRemainders(ShardRecord shard, @Nullable Order filled, long filledLots, UserView view) {
        final long countedLots = filled == null ? 0 : filled.holding.against(-filled.side);
        division.compare(shard, view.positions(shard.id), view);
        if (filled != null) {
            final long lots = Math.min(filledLots, countedLots - filled.holding.against(-filled.side));
            filled.children.forEach(
                    child -> child.promisedLots -= Math.clamp(lots, 0, Math.max(0, child.promisedLots)));
        }
    }

    private void onKnownOrder(Order order, FillAppliedDecoder fill, long units, UserView view) {
        order.liveLots -= fill.attempt() == order.attempt ? Math.min(order.liveLots, fill.quantityLots()) : 0;
        if (order.isExit()) {
            onExit(order, fill.quantityLots(), units, view);
        } else if (order.isSentReduceOnly
                && (order.wasReducing || order.terms.onlyReduces())
                && order.isOvertaken
                && !order.terms.isForShard()
                && fill.quantityLots() > order.heldLots()) {
            cell.verdicts.exempt(Exemption.OVERTAKEN);
            final long beforeLots = order.holding.against(-order.side);
            division.bookExcess(order.holding, Division.within(units, -order.holding.units), units, view);
            order.sizeChildren(fill.quantityLots(), order.holding.against(-order.side) - beforeLots);
        } else {
            onPlain(order, units, view);
        }
    }

    /** Remainders whose owner is open can decide it either way. */
    private static boolean isFlat(ShardRecord shard, UserView view) {
        final long doubtUnits = shard.isSpot ? shard.dustUnits : 0;
        return Math.abs(shard.netUnits())
                < shard.stepUnits() + (view.positions(shard.id).isEmpty() ? doubtUnits : -doubtUnits);
    }

    void flatten(ShardRecord shard, UserView view) {
        shard.poolRemainders();
        shard.holdings.forEach(holding -> Division.take(holding, -holding.units));

        if (!view.positions(shard.id).isEmpty()) {
            cell.verdicts.fail(
                    Checker.CLOSED, "shard " + shard.id + " was closed, but its owners keep positions (rule 2)");
        }
    }

    private static void overtakeWalletExits(ShardRecord shard, long units) {
        shard.orders()
                .forEach(each -> each.isOvertaken |=
                        units < 0 && shard.isSpot && (each.walletLots > 0 || !each.terms.onlyReduces()));
    }

    private void onOutsideTrade(ShardRecord shard, long units, boolean onlyReduces, UserView view) {
        final Holding operator = shard.holding(Holding.OPERATOR);
        shard.unreportedBoughtUnits -= Division.within(units, shard.unreportedBoughtUnits);
        shard.unreportedSoldUnits -= Division.within(-units, shard.unreportedSoldUnits);
        if (shard.isSpot && units < 0) {
            division.settleSuspense(shard, -units, view);
            final long ofSuspense = Division.within(units, -shard.suspenseUnits);
            final long rest = Math.min(0, units - ofSuspense + shard.unownedUnits());
            shard.suspenseUnits += ofSuspense;
            Division.take(operator, ofSuspense);
            division.reduce(shard, rest, view);
        } else {
            final long opened = division.closeUnreported(shard, division.reduce(shard, units, view), onlyReduces, view);
            // It defeats the reduce-only rule, on which an exit in flight beside its backstop relies.
            shard.orders()
                    .forEach(each -> each.isOvertaken |= each.side * opened < 0
                            && each.liveLots > 0
                            && each.holding.sum(each.side, Order::isExit, exit -> exit.liveLots) > each.heldLots());
            shard.suspenseUnits = Division.within(shard.suspenseUnits, operator.units) + opened;
            Division.take(operator, opened - goneUnits(operator, opened));
        }
    }

    /** A sale can be reported before its purchase. Those coins never form a position, so no exit ends with them (rules 1 and 6). */
    private long goneUnits(Holding buyer, long units) {
        return buyer.shard.isSpot
                        && cell.verdicts.isEnforcing()
                        && buyer.shard.holdings.stream().allMatch(each -> each.units >= 0)
                ? Math.max(0, Math.min(units, -buyer.shard.walletUnits))
                : 0;
    }

    private void onRecovered(Order lost, Holding holding, long units, UserView view) {
        if (lost.isExit()) {
            holding.spareLots += Math.abs(units) / LOT;
            final Order kept = cell.orders.get(lost.id);
            if (kept != null) {
                final long openedLots = Math.abs(units - Division.within(units, -holding.units)) / LOT;
                kept.entryLots = Math.max(0, kept.entryLots - openedLots);
            }
            if (kept != null && lost.wasForWallet) {
                Stream.concat(Stream.of(kept), Stream.ofNullable(kept.partner))
                        .forEach(each -> each.dueWalletLots = Math.clamp(
                                each.walletLots + units / LOT, 0, Math.max(0, each.dueWalletLots + units / LOT)));
            }
        }
        if (lost.terms.isForShard()) {
            Division.take(holding, division.reduce(holding.shard, units, view));
        } else if (lost.wasForWallet || (lost.wasReducing && Division.within(units, -holding.units) != units)) {
            cell.verdicts.exempt(Exemption.RECOVERED_EXCESS);
            final long suspenseUnits = holding.shard.suspenseUnits;
            division.bookExcess(holding, lost.wasForWallet ? 0 : Division.within(units, -holding.units), units, view);
            if (holding.isOperator()) {
                holding.shard.suspenseUnits = suspenseUnits; // they become doubtful instead
            }
        } else {
            holding.wantsStop &= !holding.isRemainder(-Long.signum(units)); // it becomes part of a new position
            Division.take(holding, division.closeSuspense(holding, units, view));
            if (holding.isPortfolio && !holding.wantsStop && Long.signum(units) * holding.units > 0) {
                holding.isReceivedWithoutStop = true;
                holding.owesRecoveryAlert = true;
            }
        }
        holding.shard.suspenseUnits += holding.owner == lost.holding.owner ? 0 : units;
    }

    private void onPlain(Order order, long units, UserView view) {
        final Holding holding = order.holding;

        final long before = holding.against(-order.side);
        order.children.forEach(child -> child.entryLots = 0);
        if (holding.shard.isSpot
                && order.terms.type() == OrderType.MARKET
                && !holding.isOperator()
                && !holding.isPortfolio
                && order.heldLots() > 0) {
            spareBrackets(order, Math.abs(units) / LOT);
        }
        final long rest = holding.isOperator() && (order.children.isEmpty() || holding.shard.isHedged)
                ? division.closeUnreported(
                        holding.shard, division.reduce(holding.shard, units, view), order.isSentReduceOnly, view)
                : division.closeSuspense(order, units, view);
        final long goneUnits = goneUnits(holding, rest);
        Division.take(
                holding,
                holding.shard.isSpot
                                && units < 0
                                && holding.isOperator()
                                && (order.terms.isReduceOnly()
                                        || order.terms.onlyReduces()
                                        || (order.terms.isForShard() && Division.sellsCapital(holding.shard, view)))
                        ? 0
                        : rest - goneUnits);
        final long added = holding.against(-order.side) - before;
        order.hasAdded |= goneUnits > 0;
        holding.wantsStop |=
                holding.isPortfolio && added > 0 && !holding.isStopCancelled && !holding.isReceivedWithoutStop;
        order.sizeChildren(Math.ceilDiv(Math.abs(units), LOT), added);
    }

    /** A strategy's market order shrinks the brackets that cover more than it leaves (rule 4). */
    private static void spareBrackets(Order order, long lots) {
        final Holding holding = order.holding;
        final long stopLots = holding.sum(order.side, each -> each.role == Role.STOP, each -> each.leavesLots);
        holding.spareLots += Math.clamp(stopLots - holding.shard.inSteps(order.heldLots() - lots), 0, lots);
    }

    private void onExit(Order order, long lots, long units, UserView view) {
        final Holding holding = order.holding;
        final long excess = lots - order.maxLots() - order.entryLots;
        if (excess > 0 && order.isOvertaken) {
            cell.verdicts.exempt(Exemption.OVERTAKEN);
        } else if (excess > 0
                && !holding.shard.isSpot
                && order.isSentReduceOnly
                && order.heldLots() == holding.shard.against(order.side)) {
            cell.verdicts.exempt(Exemption.OUT_OF_ORDER);
            holding.shard.unreportedBoughtUnits += order.side < 0 ? excess * LOT : 0;
            holding.shard.unreportedSoldUnits += order.side > 0 ? excess * LOT : 0;
        } else if (excess > 0) {
            cell.verdicts.fail(
                    order.role == Role.BACKSTOP ? Checker.BACKSTOPPED : Checker.EXITED,
                    order + " has traded " + excess + " lots beyond its position (rule 4)");
        }
        if (order.role == Role.BACKSTOP
                && holding.orders.stream().anyMatch(each -> each.role == Role.STOP && each.isTriggered)) {
            cell.verdicts.mark(Mark.BOTH_STOPS_FIRED);
        }
        if (order.role == Role.BACKSTOP) {
            holding.spareLots += lots;
        } else if (order.role == Role.CLOSE && !holding.isOperator()) {
            spareBrackets(order, lots);
        }
        // If its unowned coins have left meanwhile, the shortfall reduces the positions in the order of rule 2.
        final boolean hasLostCoins = order.sellsWallet && order.isOvertaken && holding.isOperator();
        final long ownLots = hasLostCoins
                ? 0
                : Math.clamp(order.sellsWallet ? lots - holding.shard.freeLots() : lots, 0, order.heldLots());
        final boolean sellsUnowned =
                holding.shard.isSpot && order.side < 0 && (holding.isOperator() || order.role == Role.BACKSTOP);
        order.isTriggered |= order.entryLots > 0; // its entry part goes on once it has filled in part
        order.deduct(ownLots, lots - ownLots);
        if (order.partner != null) {
            order.partner.onPartnerFill(ownLots, lots - ownLots);
        }
        if (excess > 0 && !hasLostCoins) {
            division.bookExcess(holding, Division.within(units, -holding.units), units, view);
        } else {
            holding.add(sellsUnowned ? -ownLots * LOT : division.closeSuspense(order, units, view));
        }
        if (sellsUnowned && ownLots < lots) {
            holding.shard.poolRemainders();
        }
    }

    void onTransfer(TransferReportDecoder transfer, UserView view) {
        cell.ofAccount(transfer.accountId())
                .filter(shard -> shard.isSpot && TradedWorld.base(shard.id).equals(transfer.asset()))
                .forEach(shard -> {
                    final Holding operator = shard.holding(Holding.OPERATOR);
                    final long unitsBefore = operator.units;
                    division.reduce(shard, Math.min(0, transfer.amountUnits() + shard.unownedUnits()), view);
                    shard.walletUnits += transfer.amountUnits();
                    overtakeWalletExits(shard, transfer.amountUnits());
                    shard.suspenseUnits += Division.within(operator.units - unitsBefore, -shard.suspenseUnits);
                });
    }

    void onAssign(PositionAssignedDecoder request, UserView view) {
        final ShardRecord shard = cell.shards.get(request.shardId());
        final Holding from = shard.holding(request.fromStrategyId());
        final Holding to = shard.holding(request.toStrategyId());
        final long units = request.quantityLots() == 0 ? from.units : -from.exitSide() * request.quantityLots() * LOT;
        to.requestedStopTicks = 0;
        to.owesRecoveryAlert = false;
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
                                    && (each.state().equals("NONE") || isFartherThanAll(each, from)))) {
                cell.verdicts.fail(Checker.PROTECTED, to + " was assigned a position without its stop (rule 1)");
            }
            to.isReceivedWithoutStop |= !hasStop && !to.wantsStop;
            from.spareLots += Math.abs(units) / LOT;
            List.copyOf(from.orders).forEach(order -> order.readOwner(view));
            Division.take(from, -units);
            Division.take(to, units);
            division.compare(shard, view.positions(shard.id), view);
        }
        shard.suspenseUnits -= from.isOperator() && from != to ? Division.within(units, shard.suspenseUnits) : 0;
    }

    private static boolean isFartherThanAll(UserView.Position position, Holding from) {
        final int side = from.exitSide();
        return position.state().equals("ARMED")
                && from.sum(
                                side,
                                each -> each.role == Role.STOP
                                        && (each.triggerTicks == 0
                                                || side * (position.stopTicks() - each.triggerTicks) <= 0),
                                _ -> 1)
                        == 0;
    }
}
