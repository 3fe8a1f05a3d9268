package io.lockstep.simulation.stops;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.simulation.stops.Order.Role;
import io.lockstep.simulation.stops.Verdicts.Duty;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.VirtualTime;
import java.util.Set;

/** Checks {@link Checker#TARGETED}: a take-profit stays while its position does, and executes at its price. */
record TargetRules(CellRecord cell) {
    private static final Duty EXECUTE =
            new Duty(Checker.TARGETED, 3 * VirtualTime.SECOND, "has reached its price, but does not fill (rule 8)");

    /** Before level 11, a take-profit that keeps waiting shrinks with its position without an event. */
    void noteUnpublishedQuantities(UserView view) {
        for (ShardRecord shard : cell.shards) {
            shard.orders()
                    .filter(each -> isTakeProfit(each) && each.isWaiting && view.isOpen(each.id))
                    .forEach(each -> each.unfilledLots = view.order(each.id).leavesLots());
        }
    }

    void review(Holding holding, UserView view) {
        for (Order target : holding.orders) {
            if (isTakeProfit(target) && !target.isReleased && !target.isObsolete && target.expiresNs == 0) {
                final long lots =
                        holding.shard.inSteps(holding.isPortfolio ? target.heldLots() : target.owedPositionLots());
                // A due target has shrunk with its position, and does not grow again (rule 4).
                if (lots > 0
                        && !holding.shard.isBelowMinimum(
                                target.side, Math.min(lots, target.unfilledLots), holding.shard.bidTicks)) {
                    review(target, lots);
                } else {
                    // It may be cancelled as an entry, and its position may open before the venue has confirmed that.
                    target.hasGivenWay = target.liveLots > 0
                            && (target.hasGivenWay || target.isCancelling || view.isToBeCancelled(target.id));
                }
                target.hadPosition = lots > 0;
            }
        }
    }

    private void review(Order target, long lots) {
        final Holding holding = target.holding;

        final boolean endsAsEntry = target.entryLots > 0 && target.isOvertaken && target.hasReason;
        if (target.isEnded
                && !endsAsEntry
                && target.unfilledLots > 0
                && target.hadPosition
                && !target.hasGivenWay
                && (!holding.isPortfolio || holding.hasArmedStop())
                && !isDisplaced(target)) {
            cell.verdicts.fail(
                    Checker.TARGETED,
                    target + " has ended" + (cell.restrictions.isHalted(holding) ? " in a halt" : "") + ", although "
                            + lots + " lots remain");
        } else if (!target.isEnded && isReached(target) && !isDisplaced(target)) {
            final Set<Exemption> causes = new ExitRules(cell).causes(holding, target.side, lots);
            cell.verdicts.addIfRecent(causes, holding, Exemption.FAILED_TARGET);
            if (target.liveLots > 0) {
                causes.add(Exemption.AWAITS_VENUE);
            }
            cell.verdicts.owe(target, EXECUTE, causes);
        }
        if (holding.spareLots > 0 && target.liveLots == 0) {
            target.limitTo(target.leavesLots);
        }
        target.hasGivenWay = target.liveLots > 0 && (target.hasGivenWay || isDisplaced(target));
    }

    /** A triggered stop or a close cancels it (rule 8), and so does a backstop's fill or its successor. */
    private static boolean isDisplaced(Order target) {
        final Holding holding = target.holding;
        return holding.spareLots > 0
                || holding.shard
                        .orders()
                        .anyMatch(each -> each != target
                                && each.side == target.side
                                && (each.holding == holding || each.terms.isForShard())
                                && (each.isDue() || each.mayHaveTriggered() || continues(each, target)));
    }

    private static boolean isReached(Order target) {
        return target.priceTicks == 0
                ? target.isTriggered
                : (target.isTriggered || target.terms.type() == OrderType.LIMIT)
                        && target.side * (target.priceTicks - target.holding.shard.quoteTicks(target.side)) > 0;
    }

    /** A portfolio's limit order belongs to its target position. */
    private static boolean isTakeProfit(Order order) {
        return order.role == Role.TARGET && !(order.holding.isPortfolio && order.terms.type() == OrderType.LIMIT);
    }

    private static boolean continues(Order next, Order target) {
        return isTakeProfit(next)
                && !next.isEnded
                && (target.holding.isPortfolio || (next.partner != null && next.partner == target.partner));
    }
}
