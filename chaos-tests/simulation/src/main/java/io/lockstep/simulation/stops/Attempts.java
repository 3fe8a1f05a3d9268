package io.lockstep.simulation.stops;

import io.lockstep.codecs.outbox.AttemptChangedDecoder;
import io.lockstep.codecs.outbox.OrderState;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.RiskLimit;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.simulation.stops.Order.Role;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.TradedWorld;
import java.util.EnumSet;
import java.util.Set;

/** Follows what is sent to the venue, and checks each new attempt against rules 1, 4, 5 and 7. */
record Attempts(CellRecord cell) {
    static final Set<OrderState> ENDS = EnumSet.of(
            OrderState.FILLED, OrderState.CANCELLED, OrderState.REJECTED, OrderState.EXPIRED, OrderState.NOT_SENT);

    void onPlace(PlaceOrderDecoder place) {
        final Order order = cell.orders.get(place.orderId());
        if (order == null || place.attempt() <= order.attempt) {
            return;
        }
        if (order.requestedLots > 0 && order.isArmed() && order.trailingPpm == 0 && !order.hasSeenTrigger) {
            cell.verdicts.fail(Checker.EXITED, order + " is sent before the price has reached its trigger");
        }
        Parts.divideIfNew(order);
        order.fixQuantityIfDue();
        order.amendedLots = 0;
        order.fillsBefore = order.attempt == 0 ? order.holding.shard.fills : order.fillsBefore;
        order.attempt = place.attempt();
        order.liveLots = place.quantityLots();
        order.sentTicks = place.priceTicks();
        order.mayRest = place.timeInForce() == TimeInForce.GTC;
        order.isAccepted = false;
        order.isCancelling = false;
        order.isOvertaken = false;
        order.isTriggered |= order.isExit() && order.role != Role.BACKSTOP && order.terms.type() != OrderType.LIMIT;
        order.sellsWallet = order.walletLots > 0
                && (order.terms.extraLots() > 0
                        ? order.leavesLots <= order.terms.extraLots()
                        : order.liveLots > order.owedPositionLots());
        if (order.isExit()) {
            checkExit(order, place.flags().reduceOnly());
        }
        order.entryLots = place.flags().reduceOnly() && order.terms.onlyReduces() && order.terms.extraLots() == 0
                ? 0
                : order.entryLots;
        order.wasReducing = order.liveLots <= order.maxLots();
        order.isSentReduceOnly = place.flags().reduceOnly()
                || (order.terms.onlyReduces()
                        && (order.holding.shard.isHedged || (order.holding.shard.isSpot && order.holding.isPortfolio)));
        order.wasForWallet |= order.walletLots > 0;
        checkRestrictions(order);
        if (order.offersOthersCoins()) {
            cell.verdicts.fail(Checker.OWNED, order + " offers another owner's coins (rule 1)");
        }
    }

    private void checkExit(Order order, boolean isReduceOnly) {
        final Holding holding = order.holding;
        final ShardRecord shard = holding.shard;
        final boolean isBackstop = order.role == Role.BACKSTOP;

        final long closingLots = isBackstop
                ? 0
                : holding.sum(
                        order.side,
                        each -> each != order && each.isExit() && each.role != Role.BACKSTOP && !each.isOvertaken,
                        each -> each.sellsWallet ? 0 : Math.max(0, each.liveLots - each.entryLots));
        final long allowedLots = order.sellsWallet
                ? Math.min(order.walletLots + order.promisedLots, shard.freeLots())
                : Math.max(0, order.maxLots() - closingLots) + order.entryLots;
        if (order.liveLots > allowedLots) {
            cell.verdicts.fail(
                    isBackstop ? Checker.BACKSTOPPED : Checker.EXITED,
                    order + " is sent for " + order.liveLots + " lots, but may trade only " + allowedLots
                            + " (rule 4)");
        }
        final boolean isOffset = shard.holdings.stream()
                .anyMatch(each -> each != holding
                        && (each.against(-order.side) > 0
                                || each.sum(order.side, other -> !other.isExit(), other -> other.liveLots) > 0));
        if (!isReduceOnly && !shard.isSpot && !shard.isHedged && order.entryLots == 0 && !isOffset) {
            cell.verdicts.fail(Checker.EXITED, order + " is sent without reduce-only (rule 4)");
        }
    }

    /** No risk service runs in these worlds, so a cell that needs a budget has none. */
    private void checkRestrictions(Order order) {
        final Holding holding = order.holding;
        final boolean reduces = order.liveLots <= order.maxLots();
        final boolean reducesShard = order.liveLots
                <= holding.shard.against(order.side) + Math.ceilDiv(holding.shard.dustUnits, TradedWorld.UNITS_PER_LOT);
        final boolean isClose = order.isShardClose()
                || (holding.isOperator() && order.terms.type() == OrderType.MARKET && reducesShard)
                || (order.role == Role.CLOSE && reduces);
        if (order.role == Role.BACKSTOP || isClose) {
            return;
        }
        if (cell.restrictions.isKilled(holding)) {
            cell.verdicts.fail(Checker.HALT, order + " is sent during a kill (rule 7)");
        } else if (!reduces && cell.restrictions.isHalted(holding)) {
            cell.verdicts.fail(Checker.HALT, order + " is sent as an entry during a halt (rule 7)");
        } else if (!reduces && !holding.isOperator() && cell.lost.hasUnbookedFills(holding.shard)) {
            cell.verdicts.fail(Checker.RECOVERED, order + " takes new risk before the lost fills are booked");
        } else if (!reduces
                && !reducesShard
                && order.attempt != order.unbudgetedAttempt
                && cell.restrictions.limit(RiskLimit.BUDGET_LIFETIME_NS, holding) > 0) {
            cell.verdicts.fail(Checker.BUDGET, order + " adds risk without a budget");
        }
    }

    /** Whether an attempt has waited for the venue's answer to a cancellation until its deadline for sending. */
    private boolean hasTimedOutUnsent(Order order, AttemptChangedDecoder change) {
        return change.attempt() > order.attempt
                && change.state() == OrderState.NOT_SENT
                && order.pendingNs > 0
                && order.holding.awaitsVenue(order.side)
                && cell.verdicts.nowNs() - order.pendingNs
                        >= cell.restrictions.limit(RiskLimit.PLACE_WITHIN_NS, order.holding);
    }

    void onChange(AttemptChangedDecoder change) {
        final Order order = cell.orders.get(change.orderId());
        if (order != null && order.isDue() && hasTimedOutUnsent(order, change)) {
            order.holding.failuresNs.put(Exemption.FAILED_ATTEMPT, cell.verdicts.runningNs());
        }
        if (order == null || change.attempt() != order.attempt) {
            return;
        }
        order.isAccepted = change.state() == OrderState.WORKING || change.state() == OrderState.PARTIALLY_FILLED;
        if (!ENDS.contains(change.state())) {
            return;
        }
        order.liveLots = 0;

        if (!(order.isExit() || order.wasReducing || order.isShardClose())
                || change.state() == OrderState.FILLED
                || (order.isCancelling && change.state() == OrderState.CANCELLED)) {
            return;
        }
        final Exemption failure = order.role != Role.BACKSTOP
                ? Exemption.FAILED_ATTEMPT
                : change.state() == OrderState.CANCELLED && order.holding.shard.isSpot
                        ? Exemption.BACKSTOP_CANCELLED_OUTSIDE
                        : Exemption.BACKSTOP_FAILED;
        order.holding.failuresNs.put(failure, cell.verdicts.runningNs());
        if (order.role == Role.TARGET) {
            order.holding.failuresNs.put(Exemption.FAILED_TARGET, cell.verdicts.runningNs());
        }
    }
}
