package io.lockstep.simulation.stops;

import io.lockstep.simulation.stops.Order.Role;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.TradedWorld;
import java.util.Comparator;
import java.util.List;

/** Divides a quantity among owners. Where the rules allow several divisions, it follows the listed positions. */
record Division(CellRecord cell) {
    private static final long LOT = TradedWorld.UNITS_PER_LOT;

    /** The excess of an overtaken exit closes other owners' positions, or reverses its own. */
    void bookExcess(Holding holding, long own, long units, UserView view) {
        holding.shard.poolRemainders();
        take(holding, own);
        final int side = Long.signum(units);
        final List<Holding> affected = holding.shard.holdings.stream()
                .filter(each ->
                        each == holding || each.isOperator() || side * each.units < 0 || each.enteringLots(side) > 0)
                .sorted(Comparator.comparing(each -> each != holding))
                .toList();
        final Holding operator = holding.shard.holding(Holding.OPERATOR);
        final long operatorUnits = operator.units;
        final long rest = takeAsListed(affected, units - own, view);
        if (holding.shard.isSpot) {
            holding.shard.suspenseUnits += within(operator.units - operatorUnits, -holding.shard.suspenseUnits);
        } else {
            holding.add(rest);
            if (hasUnreportedEntry(holding.shard, units)) {
                holding.shard.suspenseUnits = within(holding.shard.suspenseUnits, operator.units)
                        + within(operator.units - operatorUnits, operator.units);
            }
        }
    }

    /** Returns the rest. */
    private static long takeAsListed(List<Holding> holdings, long units, UserView view) {
        long rest = units;
        for (Holding each : holdings) {
            rest -= take(each, within((listedLots(each, view) - each.shard.inSteps(each.lots())) * LOT, rest));
        }
        return rest;
    }

    /** A reduction beyond all positions has closed an entry whose fill is not reported yet. Returns the rest. */
    long closeUnreported(ShardRecord shard, long units, boolean onlyReduces, UserView view) {
        if (!onlyReduces || shard.isSpot || !hasUnreportedEntry(shard, units)) {
            return units;
        }
        cell.verdicts.exempt(Exemption.OUT_OF_ORDER);
        return takeAsListed(
                shard.holdings.stream().filter(each -> !each.isOperator()).toList(), units, view);
    }

    /** Whether an order at the venue may have opened what these units close. */
    private static boolean hasUnreportedEntry(ShardRecord shard, long units) {
        return shard.orders().anyMatch(each -> each.side * units < 0 && each.liveLots > 0);
    }

    long closeSuspense(Order order, long units, UserView view) {
        return order.fillsBefore == order.holding.shard.fills ? units : closeSuspense(order.holding, units, view);
    }

    /** Returns what is left of a fill that may be older than the trade which opened the suspense account's position. */
    long closeSuspense(Holding holding, long units, UserView view) {
        final ShardRecord shard = holding.shard;
        final long ofSuspense = within(units, -shard.suspenseUnits);
        if (ofSuspense == 0
                || holding.isOperator()
                || listedLots(holding, view) == shard.inSteps((holding.units + units) / LOT)) {
            return units;
        }
        cell.verdicts.exempt(Exemption.OUT_OF_ORDER);
        shard.poolRemainders();
        final long taken = ofSuspense - takeAsListed(List.of(shard.holding(Holding.OPERATOR)), ofSuspense, view);
        shard.suspenseUnits += taken;
        return units - taken;
    }

    /** An outside sale takes the suspense account's coins first, so the operator's listed position shows how many were left. */
    void settleSuspense(ShardRecord shard, long soldUnits, UserView view) {
        final Holding operator = shard.holding(Holding.OPERATOR);
        final long listedLots = shard.inSteps(listedLots(operator, view));
        if (shard.doubtfulSuspenseUnits > 0
                && listedLots > shard.inSteps((operator.units - within(soldUnits, shard.suspenseUnits)) / LOT)) {
            cell.verdicts.exempt(Exemption.RECOVERED_SUSPENSE);
            final long takenUnits = (shard.inSteps(operator.lots()) - listedLots) * LOT;
            shard.suspenseUnits = Math.max(takenUnits, Math.max(0, shard.suspenseUnits - shard.doubtfulSuspenseUnits));
            shard.doubtfulSuspenseUnits = 0;
            shard.poolRemainders();
        }
    }

    /** Takes a trade from the owners in the order of rule 2, and returns the rest, which opens a position. */
    long reduce(ShardRecord shard, long units, UserView view) {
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
                final long freeLots = holder.against(side)
                        - holder.sum(
                                side,
                                each -> isClosing(each, side) && !(each.sellsWallet && each.isOvertaken),
                                each -> Math.max(each.leavesLots, each.wantedLots()));
                final long listedLots = side * (listedLots(holder, view) - shard.inSteps(holder.lots()));
                rest -= take(
                        holder,
                        within(
                                within(side * Math.max(shard.inSteps(freeLots), listedLots) * LOT, -holder.units),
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
                && (order.isDue() || order.awaitsRetry() || order.liveLots > 0 || !(order.isWaiting || order.isEnded));
    }

    /** Whether what the operator sells beyond all positions opens no short (rule 3). */
    static boolean sellsCapital(ShardRecord shard, UserView view) {
        return shard.isSpot && view.level() >= StopChecker.OUTCOME_LEVEL && view.isWalletKnown(shard.id);
    }

    /** The operator is short on spot only while an exit would buy the coins back (rule 3). */
    private static void endShort(Holding operator, UserView view) {
        if (operator.units < 0
                && sellsCapital(operator.shard, view)
                && operator.sum(
                                1,
                                each -> each.role != Role.BACKSTOP
                                        && view.isOpen(each.id)
                                        && view.order(each.id).onlyReduces()
                                        && each.isExit(),
                                _ -> 1)
                        == 0) {
            take(operator, -operator.units);
        }
    }

    /** After a difference, the checker continues from the listed position. */
    void compare(ShardRecord shard, List<UserView.Position> listed, UserView view) {
        endShort(shard.holding(Holding.OPERATOR), view);
        listed.forEach(position -> shard.holding(position.owner()));
        for (Holding holding : shard.holdings) {
            final long lots = listedLots(holding, listed);
            if (shard.inSteps(lots) != shard.inSteps(holding.lots())) {
                final long least = lots > 0 ? lots * LOT : lots * LOT - shard.stepUnits() + 1;
                final long most = lots < 0 ? lots * LOT : lots * LOT + shard.stepUnits() - 1;
                final long difference = Math.clamp(holding.units, least, most) - holding.units;
                if (shard.dustUnits > 0 && Math.abs(difference) <= shard.dustUnits + LOT) {
                    cell.verdicts.exempt(Exemption.DUST);
                    if (shard.inSteps(holding.lots()) == 0) {
                        holding.orders.forEach(
                                order -> order.isObsolete &= order.side * lots > 0); // it was not flat after all
                    }
                    holding.uncover(difference);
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

    static long listedLots(Holding holding, UserView view) {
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

    /** Changes a position by something other than one of its exits. */
    static long take(Holding holding, long units) {
        holding.orders.forEach(order -> order.isOvertaken |= order.liveLots > 0 && order.side * units > 0);
        holding.add(units);
        return units;
    }

    /** The part of a signed quantity that lies between 0 and a signed limit. */
    static long within(long units, long limit) {
        return Math.clamp(units, Math.min(0, limit), Math.max(0, limit));
    }
}
