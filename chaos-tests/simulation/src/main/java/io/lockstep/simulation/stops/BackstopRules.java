package io.lockstep.simulation.stops;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.RiskLimit;
import io.lockstep.simulation.stops.Order.Role;
import io.lockstep.simulation.stops.Verdicts.Duty;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Checks rule 9: the size and price of an owner's backstop, and the reasons for cancelling it. */
record BackstopRules(CellRecord cell) {
    private static final long SOON_NS = 3 * VirtualTime.SECOND;
    private static final Duty COVER =
            new Duty(Checker.BACKSTOPPED, SOON_NS, "has stops for more than its backstop covers (rule 9)");
    private static final Duty SHRINK =
            new Duty(Checker.BACKSTOPPED, SOON_NS, "stays for more than its position (rule 4)");
    private static final Duty FOLLOW =
            new Duty(Checker.BACKSTOPPED, 17 * VirtualTime.SECOND, "is too far from its stop (rule 9)");

    /** The price at this distance beyond a stop. */
    static long ticks(Order stop, long ppm) {
        return stop.triggerTicks + stop.side * (stop.triggerTicks * ppm / 1_000_000 + 1);
    }

    void review(Holding holding) {
        final long ppm = cell.restrictions.limit(RiskLimit.BACKSTOP_PPM, holding);
        final List<Order> stops = ppm == 0 ? List.of() : stops(holding);
        long coveredLots = 0;
        for (Order order : holding.orders) {
            if (order.role != Role.BACKSTOP || order.liveLots == 0 || order.isCancelling) {
                continue;
            }
            order.isDisplaced = !order.isAccepted && (order.isDisplaced || delaysOrder(order));
            coveredLots += order.isAccepted && order.side == holding.exitSide() ? order.liveLots : 0;
            if (order.liveLots > order.maxLots()) {
                cell.verdicts.owe(
                        order, SHRINK, isLimitedByVenue(order) ? Set.of(Exemption.SOLE_HOLDER) : delays(holding));
            } else if (!stops.isEmpty()
                    && stops.stream()
                            .allMatch(stop -> !stop.isTriggered
                                    && stop.side * (order.sentTicks - ticks(stop, ppm + ppm / 3)) > 0)) {
                cell.verdicts.owe(order, FOLLOW, causes(holding, stops, ppm, 0));
            }
        }
        if (coveredLots < wantedLots(holding, stops)) {
            cell.verdicts.owe(holding, COVER, causes(holding, stops, ppm, coveredLots));
        }
    }

    /** A position that had a backstop before a graceful shutdown has one after it. */
    void checkShutdown(Holding holding, Set<String> venueStops) {
        final long ppm = cell.restrictions.limit(RiskLimit.BACKSTOP_PPM, holding);
        final List<Order> stops = stops(holding);
        if (ppm > 0
                && wantedLots(holding, stops) > 0
                && delays(holding).containsAll(causes(holding, stops, ppm, 0))
                && venueStops.stream()
                        .map(ClientOrderId::parse)
                        .noneMatch(id -> id.shardId() == holding.shard.id && id.ownerId() == holding.owner)) {
            cell.verdicts.fail(
                    Checker.BACKSTOPPED, holding + " has lost its backstop in a graceful shutdown, without a warning");
        }
    }

    static boolean hasReached(Order stop, Restrictions restrictions) {
        final long ppm = restrictions.limit(RiskLimit.BACKSTOP_PPM, stop.holding);
        return stop.hasReachedBackstop || (ppm > 0 && stop.worstSignedTicks >= stop.side * ticks(stop, ppm) - 1);
    }

    /** A stop-limit keeps a limit that the market has passed until the backstop's price. To be called before its terms are updated. */
    void checkLimit(Order stop, UserView.Terms next) {
        if (next.type() != OrderType.STOP_MARKET || !ExitRules.isLimitPassed(stop)) {
            return;
        }
        if (!hasReached(stop, cell.restrictions)) {
            cell.verdicts.fail(Checker.EXITED, stop + " drops its limit before its backstop's price (rule 9)");
        }
    }

    private static boolean delaysOrder(Order backstop) {
        return backstop.holding
                .shard
                .orders()
                .anyMatch(each -> each.side == backstop.side
                        && each.isDeferred()
                        && (each.isDue() || !each.isExit())
                        && !ExitRules.isLimitPassed(each));
    }

    /** While an exit for the whole position is due, there may be no price at which to place a smaller backstop. */
    private static boolean isLimitedByVenue(Order backstop) {
        final Holding holding = backstop.holding;
        return !holding.shard.isSpot
                && backstop.heldLots() > 0
                && (holding.dueLots(backstop.side) >= backstop.heldLots()
                        || (holding.isPortfolio && stops(holding).isEmpty()))
                && holding.shard.holdings.stream().allMatch(each -> each == holding || each.units == 0);
    }

    /** A backstop that fits its stops must stay while none of the shard's due orders can execute. A trailing stop can move it, and an amendment enlarge it. */
    void onCancel(Order backstop) {
        final Holding holding = backstop.holding;
        final ShardRecord shard = holding.shard;
        final List<Order> stops = stops(holding);
        final long ppm = cell.restrictions.limit(RiskLimit.BACKSTOP_PPM, holding);
        if (stops.size() != 1
                || !stops.getFirst().isTriggered
                || backstop.liveLots != wantedLots(holding, stops)
                || isRacingExit(backstop)
                || canGrow(backstop, stops.getFirst(), ppm)
                || backstop.liveLots > coverableLots(holding)
                || Math.abs(backstop.sentTicks - ticks(stops.getFirst(), ppm)) > 1
                || holding.sum(backstop.side, each -> each.role == Role.BACKSTOP, _ -> 1) > 1
                || holding.sum(backstop.side, each -> each.trailingPpm > 0 && each.isArmed() && !each.isEnded, _ -> 1)
                        > 0) {
            return;
        }
        // An exit that left before the kill file was known may still fill.
        if (shard.hasKillFile && backstop.liveLots + inFlightLots(holding, backstop.side) <= backstop.heldLots()) {
            cell.verdicts.fail(
                    Checker.BACKSTOPPED, backstop + " is cancelled for an exit that a kill file blocks (rule 9)");
        } else if (!isPassed(stops.getFirst(), ppm)
                && shard.orders()
                        .filter(each -> each.side == backstop.side && (each.isDue() || !each.isExit()))
                        .allMatch(ExitRules::isLimitPassed)) {
            if (backstop.isDisplaced) {
                cell.verdicts.exempt(Exemption.BACKSTOP_REPLACED_BY_EXIT);
            } else {
                cell.verdicts.fail(
                        Checker.BACKSTOPPED,
                        backstop + " is cancelled for a limit that the market has passed (rule 9)");
            }
        }
    }

    /** Whether it has fired beside orders in flight, so that together they exceed its position or the venue's (rule 4). */
    private static boolean isRacingExit(Order backstop) {
        final ShardRecord shard = backstop.holding.shard;
        final long shardLots = shard.holdings.stream()
                .mapToLong(each -> inFlightLots(each, backstop.side))
                .sum();
        return backstop.filledLots > 0
                && (backstop.liveLots + inFlightLots(backstop.holding, backstop.side) > backstop.heldLots()
                        || (!shard.isSpot && backstop.liveLots + shardLots > shard.against(backstop.side)));
    }

    private static long inFlightLots(Holding holding, int side) {
        return holding.sum(side, each -> each.isDue() && !ExitRules.isLimitPassed(each), each -> each.liveLots);
    }

    private static boolean canGrow(Order backstop, Order stop, long ppm) {
        final long amendedLots = Math.min(stop.amendedLots - stop.filledLots, coverableLots(stop.holding));
        return backstop.liveLots < stop.holding.shard.inSteps(amendedLots) && !isPassed(stop, ppm);
    }

    /** The stop of a fill of less than a step counts only if no other stop covers the whole position. */
    private static List<Order> stops(Holding holding) {
        final List<Order> all = holding.orders.stream()
                .filter(each -> each.role == Role.STOP
                        && each.side == holding.exitSide()
                        && !each.isEnded
                        && !each.isReleased
                        && each.triggerTicks > 0
                        && (each.owedLots() > 0 || each.owedPositionLots() > 0))
                .toList();
        final long heldLots = holding.shard.inSteps(Math.abs(holding.lots()));
        return all.stream().anyMatch(each -> each.owedPositionLots() >= heldLots)
                ? all.stream().filter(each -> each.owedLots() > 0).toList()
                : all;
    }

    private static long wantedLots(Holding holding, List<Order> stops) {
        return stops.isEmpty()
                ? 0
                : holding.shard.inSteps(Math.min(
                        Math.abs(holding.lots()),
                        stops.stream()
                                .filter(each -> each.owedLots() > 0)
                                .mapToLong(Order::owedPositionLots)
                                .sum()));
    }

    /** What remains for this owner if the others' backstops and the resting sales come first. */
    private static long coverableLots(Holding holding) {
        final ShardRecord shard = holding.shard;
        final int side = holding.exitSide();
        final long takenLots = shard.orders()
                .filter(each -> each.side == side)
                .mapToLong(each ->
                        each.role == Role.BACKSTOP ? (each.holding == holding ? 0 : each.liveLots) : offeredLots(each))
                .sum();
        // Following the listed remainders can take the owners' sum above the coins that exist.
        final long coinUnits =
                Math.max(shard.walletUnits, shard.netUnits() - shard.dustUnits - TradedWorld.UNITS_PER_LOT);
        final long walletLots = shard.isSpot && side < 0 ? coinUnits / TradedWorld.UNITS_PER_LOT : Long.MAX_VALUE;
        return shard.inSteps(Math.min(
                Math.min(shard.against(side), walletLots) - takenLots,
                holding.against(side) - holding.sum(side, _ -> true, BackstopRules::offeredLots)));
    }

    /** The limit exit of a portfolio with a stop must wait in the engine, so it excuses nothing while it waits or rests. */
    private static long offeredLots(Order order) {
        if (order.holding.wantsStop
                && (order.isWaiting || (order.mayRest && order.liveLots > 0 && !order.awaitsVenue()))) {
            return 0;
        }
        return order.holding.shard.isSpot
                        && order.terms.type() == OrderType.LIMIT
                        && (order.parent == null || order.promisedLots > 0)
                ? order.leavesLots
                : 0;
    }

    private static boolean isPassed(Order stop, long ppm) {
        final ShardRecord shard = stop.holding.shard;
        return Math.max(stop.side * shard.lastTicks, stop.side * shard.quoteTicks(stop.side))
                >= stop.side * ticks(stop, ppm) - 1;
    }

    private Set<Exemption> delays(Holding holding) {
        final Set<Exemption> causes = EnumSet.noneOf(Exemption.class);
        if (!holding.shard.hasGateway) {
            causes.add(Exemption.NO_GATEWAY);
        }
        if (holding.shard.isUnconfirmed()) {
            causes.add(Exemption.UNCONFIRMED);
        }
        if (holding.awaitsVenue(holding.exitSide())) {
            causes.add(Exemption.AWAITS_VENUE);
        }
        return causes;
    }

    private Set<Exemption> causes(Holding holding, List<Order> stops, long ppm, long coveredLots) {
        final Set<Exemption> causes = delays(holding);
        final int side = holding.exitSide();

        final long lots = Math.clamp(coverableLots(holding), 0, wantedLots(holding, stops));
        cell.verdicts.addIfRecent(causes, holding, Exemption.BACKSTOP_FAILED);
        cell.verdicts.addIfRecent(causes, holding, Exemption.BACKSTOP_CANCELLED_OUTSIDE);
        if (holding.shard.isSpot && side > 0) {
            causes.add(Exemption.SOLD_COINS);
        } else if (coveredLots >= lots) {
            causes.add(Exemption.BACKSTOP_OFFSET);
        } else if (stops.stream().anyMatch(stop -> holding.shard.isBelowMinimum(side, lots, ticks(stop, ppm)))) {
            causes.add(Exemption.BELOW_MINIMUM);
        }
        final long maxOwners = holding.shard.isSpot ? 0 : cell.restrictions.limit(RiskLimit.BACKSTOP_OWNERS, holding);
        if (maxOwners > 0
                && maxOwners
                        <= holding.shard
                                .orders()
                                .filter(each -> each.role == Role.BACKSTOP && each.holding != holding)
                                .count()) {
            causes.add(Exemption.BACKSTOP_OWNERS);
        }
        if (stops.stream().anyMatch(stop -> isPassed(stop, ppm))) {
            causes.add(Exemption.BACKSTOP_PASSED);
        }
        if (inFlightLots(holding, side) > 0) {
            causes.add(Exemption.BACKSTOP_REPLACED_BY_EXIT);
        }
        return causes;
    }
}
