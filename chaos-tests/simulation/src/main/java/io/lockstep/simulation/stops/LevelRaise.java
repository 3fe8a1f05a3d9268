package io.lockstep.simulation.stops;

import io.lockstep.simulation.stops.Order.Role;
import io.lockstep.simulation.world.TradedWorld;
import java.util.List;

/** Sets the record from which the rules begin to hold. */
final class LevelRaise {
    private static final long LOT = TradedWorld.UNITS_PER_LOT;

    private LevelRaise() {}

    /** Level 8 changes an order's flags without an event. */
    static void noteEarlierTerms(CellRecord cell, ShardRecord shard, UserView view) {
        if (!cell.setup.checksFromStart() && !cell.verdicts.isEnforcing()) {
            shard.orders()
                    .forEach(each ->
                            each.wasReduceOnlyBeforeRaise = view.order(each.id).isReduceOnly());
        }
    }

    /** Before level 9 the operator and the tick strategies shared a position. The raise divides it, and must keep its stops. */
    static void apply(CellRecord cell, ShardRecord shard, UserView view) {
        view.positions(shard.id).forEach(position -> shard.holding(position.owner()));
        // Level 8 can sell a portfolio's coins for another owner, and the raise writes them off.
        final boolean lacksCoins = shard.isSpot && shard.walletUnits < shard.ownedUnits();
        for (Holding holding : shard.holdings) {
            if (!holding.isPortfolio || lacksCoins) {
                holding.units = Division.listedLots(holding, view) * LOT;
            }
            holding.toCloseLots = 0;
            // Level 8 can drop the stop of an entry in flight, and the raise cannot bring it back.
            holding.isStopCancelled |=
                    !holding.hadStop && holding.orders.stream().anyMatch(each -> each.liveLots > 0);
            holding.wantsStop &= holding.hadStop
                    || view.positions(shard.id).stream()
                            .noneMatch(each -> each.owner() == holding.owner
                                    && List.of("NONE", "CANCELLED").contains(each.state()));
        }
        shard.suspenseUnits =
                view.positions(shard.id).stream().anyMatch(each -> each.state().equals("UNOWNED"))
                        ? shard.holding(Holding.OPERATOR).units
                        : 0;
        shard.dustUnits += shard.isSpot && cell.setup.rules().isBuyFeeInBase() ? shard.stepUnits() : 0;
        for (Order order : shard.orders().toList()) {
            order.readOwner(view);
            order.terms = view.order(order.id);
            order.leavesLots =
                    order.isEnded ? 0 : order.terms.leavesLots(); // level 8 resizes a due stop without an event

            readPartner(cell, order);
            order.role = order.terms.isForShard() ? Role.PLAIN : order.role;
            if (!order.isReleased && (order.awaitsVenue() || order.hasReason) && order.liveLots > 0) {
                order.isReleased = true;
                order.mayEndWithAttempt = true;
            }
            order.hasGivenWay |= view.isToBeCancelled(order.id); // level 8 has decided that
            order.isObsolete = false;
            order.isOvertaken = true;
            if (order.parent != null) {
                // Level 8 arms it only when its entry has ended, so an earlier price proves no trigger.
                order.isTriggered &=
                        order.isPassedAfterEntry || order.attempt > 0 || (order.isWaiting && order.hasReason);
                order.promisedLots = Math.min(order.leavesLots, Math.min(order.parent.filledLots, order.heldLots()));
            } else if (order.isExit() && !order.terms.onlyReduces()) {
                order.entryLots = order.wantedLots();
                order.promisedLots = 0;
            } else if (order.isExit() && !order.isEnded) {
                order.entryLots = 0;
                order.walletLots = order.terms.extraLots();
                order.promisedLots = Math.max(0, order.wantedLots() - order.walletLots);
            }
            // A halt at level 8 can make a stop reduce-only, which has already ended its wallet part.
            order.walletLots = order.wasReduceOnlyBeforeRaise ? 0 : order.walletLots;
            order.sellsWallet = order.walletLots > 0 && order.promisedLots == 0;
        }
    }

    /** Level 8 makes an OCO of a due stop and the order that it displaces. */
    private static void readPartner(CellRecord cell, Order order) {
        if (order.terms.partnerId() == 0) {
            return;
        }
        if (order.role == Role.PLAIN) {
            order.role = Role.TARGET;
            order.wasReducing |= order.terms.onlyReduces();
        }
        final Order stop = cell.orders.get(order.terms.partnerId());
        if (order.partner == null
                && order.liveLots > 0
                && stop != null
                && stop.role == Role.STOP
                && stop.mayHaveTriggered()) {
            order.partner = stop;
        }
    }
}
