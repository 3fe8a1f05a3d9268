package io.lockstep.simulation.stops;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.RiskLimit;
import io.lockstep.simulation.stops.Order.Role;
import io.lockstep.simulation.stops.Verdicts.Duty;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.VirtualTime;
import java.util.List;
import java.util.Set;

/** Checks that an owner's stops stay, end, execute and raise alerts as rules 6, 7, 8 and 10 state. */
record ExitRules(CellRecord cell) {
    private static final long SOON_NS = 2 * VirtualTime.SECOND;
    private static final Duty COVER =
            new Duty(Checker.PROTECTED, SOON_NS, "has no stop for its whole position (rule 6)");
    private static final Duty GROW = new Duty(Checker.PROTECTED, SOON_NS, "does not take its new quantity (rule 4)");
    private static final Duty MOVE = new Duty(Checker.PROTECTED, SOON_NS, "is not at the requested price (rule 6)");
    private static final Duty ALERT =
            new Duty(Checker.PROTECTED, 2 * SOON_NS, "has a stop that cannot work, and no alert (rule 10)");
    private static final Duty EXECUTE = new Duty(Checker.EXITED, SOON_NS, "has triggered, but does not fill (rule 8)");
    private static final Duty CLOSE = new Duty(Checker.CLOSED, SOON_NS, "is not closed, despite a command");
    private static final Duty CLOSE_ON_LOSS =
            new Duty(Checker.CLOSED, SOON_NS, "is not closed by its loss limit (rule 7)");
    private static final Duty END =
            new Duty(Checker.OUTLIVED, SOON_NS, "stays, although its position was flat (rule 6)");
    private static final Duty SHRINK =
            new Duty(Checker.EXITED, SOON_NS, "rests at the venue for more than its position (rule 4)");
    private static final Duty SPARE =
            new Duty(Checker.OWNED, SOON_NS, "goes on offering another owner's coins (rule 3)");
    private static final Duty LEAVE = new Duty(Checker.HALT, SOON_NS, "rests at the venue despite a halt (rule 7)");

    void review(Holding holding, List<UserView.Position> listed, UserView view) {
        final int side = holding.exitSide();
        final long heldLots = holding.shard.inSteps(holding.against(side));
        boolean needsAlert = (holding.hadStop && !cell.obstacles(holding).isEmpty())
                || (holding.owesRecoveryAlert
                        && holding.sum(side, each -> each.isDue() || each.role == Role.STOP, each -> each.leavesLots)
                                == 0);
        for (Order order : holding.orders) {
            reviewEnd(order);
            checkGrowth(order);
            if (order.role == Role.STOP) {
                final boolean cannotWork = reviewStop(order);
                needsAlert |= cannotWork && holding.shard.inSteps(order.owedPositionLots()) > 0;
                if (cannotWork
                        && holding.shard.inSteps(order.owedPositionLots()) == 0
                        && !view.hasAlert(holding.shard.id)) {
                    cell.verdicts.owe(order, ALERT, Set.of());
                }
            }
        }
        if (holding.sum(side, each -> each.role == Role.STOP, each -> each.liveLots) == 0) {
            holding.spareLots = 0;
        }
        if (holding.wantsStop
                && holding.sum(
                                side,
                                each -> each.role == Role.STOP && each.terms.type() == OrderType.STOP_MARKET,
                                each -> each.leavesLots)
                        < heldLots) {
            cell.verdicts.owe(holding, COVER, causes(holding, side, heldLots));
        }
        if (holding.isPortfolio
                && holding.toCloseLots > 0
                && holding.toCloseLots < heldLots
                && holding.shard.isBelowMinimum(side, holding.toCloseLots, holding.shard.bidTicks)) {
            cell.verdicts.exempt(Exemption.BELOW_MINIMUM);
            holding.toCloseLots = 0;
        }
        if (holding.isClosingOnLoss && !cell.restrictions.isHalted(holding)) {
            holding.isClosingOnLoss = false;
            holding.toCloseLots = 0; // an operator has resumed trading
        }
        if (holding.shard.inSteps(holding.toCloseLots) > 0) {
            cell.verdicts.owe(
                    holding,
                    holding.isClosingOnLoss ? CLOSE_ON_LOSS : CLOSE,
                    causes(holding, side, holding.toCloseLots));
        }
        if (needsAlert
                && heldLots > 0
                && listed.stream().noneMatch(each -> each.owner() == holding.owner && each.hasAlert())) {
            cell.verdicts.owe(holding, ALERT, Set.of());
        }
    }

    /** Only a triggered stop grows, when it takes over others that end below the minimum (rule 8). */
    private void checkGrowth(Order order) {
        if (order.requestedLots == 0
                || order.parent != null
                || order.isEnded
                || order.filledLots + order.leavesLots <= order.requestedLots) {
            return;
        }
        if (!order.isDue() || order.holding.orders.stream().noneMatch(each -> each.isEnded && each.hasReason)) {
            cell.verdicts.fail(Checker.EXITED, order + " has grown beyond its request (rule 4)");
        }
        order.requestedLots = order.filledLots + order.leavesLots;
    }

    private void reviewEnd(Order order) {
        if (order.isEnded || order.role == Role.BACKSTOP || order.awaitsVenue()) {
            return;
        }
        final Set<Exemption> causes =
                order.holding.shard.hasGateway || order.liveLots == 0 ? Set.of() : Set.of(Exemption.NO_GATEWAY);
        if (order.isObsolete) {
            cell.verdicts.owe(order, END, causes);
        } else if (order.liveLots > 0 && order.isExit() && order.liveLots > order.maxLots() + order.entryLots) {
            cell.verdicts.owe(order, SHRINK, causes);
        } else if (order.offersOthersCoins()) {
            cell.verdicts.owe(order, SPARE, causes);
        } else if (order.liveLots > 0
                && (order.liveLots <= order.maxLots()
                        ? cell.restrictions.isKilled(order.holding)
                        : cell.restrictions.isHalted(order.holding))) {
            cell.verdicts.owe(order, LEAVE, causes);
        }
    }

    /** Returns whether it needs an alert. */
    private boolean reviewStop(Order stop) {
        final Holding holding = stop.holding;
        if (holding.isPortfolio) {
            stop.promisedLots = stop.leavesLots;
            checkPrice(stop);
        } else if (stop.isReleased || (stop.expiresNs > 0 && cell.verdicts.nowNs() >= stop.expiresNs)) {
            stop.isReleased = true;
            stop.limitTo(stop.leavesLots);
        }
        takeSpare(stop);
        checkSize(stop);
        stop.fixQuantityIfDue();
        if (stop.owedLots() == 0 || stop.isReleased) {
            return false;
        }
        if (!stop.isTriggered) {
            return !cell.obstacles(holding).isEmpty();
        }
        final Set<Exemption> causes =
                causes(holding, stop.side, Math.max(stop.owedPositionLots(), stop.owedWalletLots()));
        if (isLimitPassed(stop) && !isBeyondBackstop(stop)) {
            causes.add(Exemption.LIMIT_PASSED);
        }
        final boolean isFilling = stop.isMarketable()
                || holding.sum(stop.side, each -> each.isMarketable() && !each.sellsWallet, each -> each.liveLots)
                        >= Math.max(1, holding.shard.inSteps(stop.heldLots()));
        if (isFilling) {
            causes.add(Exemption.AWAITS_VENUE); // only the report of the fill is missing
        }
        cell.verdicts.owe(stop, EXECUTE, causes);
        final boolean canTrade = (isFilling && holding.shard.inSteps(stop.owedWalletLots()) == 0)
                || (stop.liveLots > 0 && !isLimitPassed(stop));
        return !canTrade && holding.sum(stop.side, each -> each.sentTicks == 0, each -> each.liveLots) == 0;
    }

    private void checkPrice(Order stop) {
        final long ticks = -stop.side * stop.holding.requestedStopTicks;
        if (ticks > 0
                && stop.isArmed()
                && !stop.hasSeenTrigger
                && !stop.isEnded
                && stop.triggerTicks > 0
                && stop.triggerTicks != ticks) {
            cell.verdicts.owe(stop, MOVE, Set.of());
        }
    }

    /** The stop that has taken over an ended one (rule 8) now owes that quantity, so no backstop has replaced it. */
    private static void passOn(Order ended) {
        for (Order other : ended.holding.orders) {
            if (other.role == Role.STOP && other.side == ended.side && other.isDue()) {
                final long lots = Math.min(ended.promisedLots, other.surplusLots());
                other.promisedLots += lots;
                ended.promisedLots -= lots;
            }
        }
    }

    private void takeSpare(Order stop) {
        if (stop.isEndedBelowMinimum && stop.holding.spareLots > 0) {
            passOn(stop);
        }
        final long shrunkLots =
                stop.holding.shard.inSteps(stop.promisedLots) - Math.max(0, stop.leavesLots - stop.terms.extraLots());
        final long lots = Math.clamp(shrunkLots, 0, stop.holding.spareLots);
        if (lots > 0) {
            cell.verdicts.exempt(Exemption.STOP_REPLACED);
            stop.holding.spareLots -= lots;
            stop.promisedLots -= lots;
            stop.entryLots =
                    Math.clamp(Math.max(stop.leavesLots, stop.liveLots) - stop.promisedLots, 0, stop.entryLots);
        }
    }

    private void checkSize(Order stop) {
        final Holding holding = stop.holding;
        final long missingLots =
                (stop.isTriggered && !stop.isEnded ? holding.shard.inSteps(stop.owedPositionLots()) : stop.owedLots())
                        - stop.leavesLots;
        if (missingLots <= 0) {
            return;
        } else if (stop.awaitsVenue()) {
            cell.verdicts.owe(
                    stop, GROW, Set.of(Exemption.AWAITS_VENUE)); // it reports a new quantity once its attempt has ended
            return;
        }
        if (stop.isTriggered && isContinued(stop, missingLots)) {
            holding.toCloseLots = Math.max(holding.toCloseLots, Math.min(missingLots, stop.heldLots()));
        } else {
            cell.verdicts.fail(
                    Checker.PROTECTED,
                    stop + (stop.isEnded ? " has ended" : " has shrunk")
                            + (cell.restrictions.isHalted(holding) ? " in a halt" : "") + ", and leaves " + missingLots
                            + " lots unprotected (rule 6)");
        }
        stop.limitTo(stop.leavesLots);
    }

    /** Whether other orders that are due take over a quantity of this stop, or close the whole position. */
    private static boolean isContinued(Order stop, long lots) {
        final Holding holding = stop.holding;
        return lots <= holding.sum(stop.side, Order::isDue, Order::surplusLots)
                || (lots <= stop.heldLots() && holding.dueLots(stop.side) >= holding.shard.inSteps(stop.heldLots()));
    }

    /** A stop-limit that has become a market order stays one (rule 9). */
    static boolean isLimitPassed(Order stop) {
        return stop.limitTicks > 0
                && stop.terms.type() != OrderType.STOP_MARKET
                && stop.side * (stop.holding.shard.quoteTicks(stop.side) - stop.limitTicks) > 0;
    }

    private boolean isBeyondBackstop(Order stop) {
        final long ppm = cell.restrictions.limit(RiskLimit.BACKSTOP_PPM, stop.holding);
        final ShardRecord shard = stop.holding.shard;
        final long ticks = BackstopRules.ticks(stop, ppm);
        return ppm > 0
                && stop.side * (shard.lastTicks - ticks) > 0
                && stop.side * (shard.quoteTicks(stop.side) - ticks) > 0;
    }

    /** What excuses an exit of this size from filling now. */
    Set<Exemption> causes(Holding holding, int side, long lots) {
        final ShardRecord shard = holding.shard;
        final Set<Exemption> causes = cell.obstacles(holding);
        if (shard.isUnconfirmed()) {
            causes.add(Exemption.UNCONFIRMED);
        }
        if (holding.awaitsVenue(side)) {
            causes.add(Exemption.AWAITS_VENUE);
        }
        cell.verdicts.addIfRecent(causes, holding, Exemption.FAILED_ATTEMPT);
        if (shard.isBelowMinimum(side, lots, shard.bidTicks)) {
            causes.add(Exemption.BELOW_MINIMUM);
        }
        return causes;
    }
}
