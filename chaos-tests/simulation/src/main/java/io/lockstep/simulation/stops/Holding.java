package io.lockstep.simulation.stops;

import io.lockstep.codecs.outbox.OrderChangedDecoder;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.TradedWorld;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** One owner's position on a shard, by the checker's own count, and that owner's open orders. */
final class Holding {
    static final int OPERATOR = OrderChangedDecoder.strategyIdNullValue();

    /** In place of an owner: the whole shard. */
    static final int ALL_OWNERS = OPERATOR - 1;

    final ShardRecord shard;
    final int owner;
    final boolean isPortfolio;
    final List<Order> orders = new ArrayList<>();
    /** Finer than lots, because of fees in the base asset. */
    long units;
    /** Whether a portfolio has requested a stop for this position. */
    boolean wantsStop;
    /** The stop price of a bot's latest decision, negative for a short position; 0 once anything else may have set it. */
    long requestedStopTicks;

    /** Whether that stop has been armed. It is not if the portfolio closes the position as soon as it opens. */
    boolean hadStop;
    /** Whether an operator has left a portfolio's position without a stop, which then may also be missing for the entry in progress. */
    boolean isStopCancelled;

    /** Whether it was assigned or recovered without a stop. A resize of that position sets none. */
    boolean isReceivedWithoutStop;

    /** Whether a recovered fill has opened a portfolio's position, which has had no stop or assignment since (rule 10). */
    boolean owesRecoveryAlert;
    /** What a command or a loss limit has ordered to be closed. */
    long toCloseLots;

    boolean isClosingOnLoss;
    /** By how much the owner's stops may shrink, where the rules leave it to the engine which of them does. */
    long spareLots;
    /** When each kind of failure last happened, in the running time of {@link Verdicts}. */
    final Map<Exemption, Long> failuresNs = new EnumMap<>(Exemption.class);

    Holding(ShardRecord shard, int owner, boolean isPortfolio) {
        this.shard = shard;
        this.owner = owner;
        this.isPortfolio = isPortfolio;
    }

    boolean isOperator() {
        return owner == OPERATOR;
    }

    long lots() {
        return units / TradedWorld.UNITS_PER_LOT;
    }

    int exitSide() {
        return units < 0 ? 1 : -1;
    }

    /** The quantity that an order of this side would close. */
    long against(int side) {
        return Math.max(0, -side * lots());
    }

    long sum(int side, Predicate<Order> which, ToLongFunction<Order> lots) {
        long sum = 0;
        for (Order order : orders) {
            sum += order.side == side && which.test(order) ? lots.applyAsLong(order) : 0;
        }
        return sum;
    }

    /** The quantity that open entries may add to the position that this side closes. */
    long enteringLots(int side) {
        return sum(-side, Order::isOpenEntry, order -> Math.max(order.leavesLots, order.wantedLots()));
    }

    /** An exit may wait for its owner's orders, for those on its side (rule 8), for a backstop's cancellation, and for an operator's market order (rule 2). */
    boolean awaitsVenue(int side) {
        final boolean awaitsOperator = shard.orders().anyMatch(order -> order.terms.isForShard() && order.isDue());
        return shard.orders()
                .anyMatch(order -> order.awaitsVenue()
                        && (order.holding == this
                                || order.side == side
                                || awaitsOperator
                                || order.isYieldingBackstop()));
    }

    /** Whether this side would close a quantity that is below the venue's minimum, and has no stop order. */
    boolean isRemainder(int side) {
        return against(side) > 0
                && isTooSmall(side)
                && sum(side, order -> order.role == Order.Role.STOP, order -> order.leavesLots) == 0;
    }

    /** Whether the venue would reject its close at the current price. */
    boolean isTooSmall(int side) {
        return shard.isBelowMinimum(side, against(side), shard.bidTicks)
                && shard.bidTicks > 0
                && TradedWorld.valueUnits(shard.bidTicks, shard.inSteps(against(side)))
                        < TradedWorld.MIN_NOTIONAL_UNITS;
    }

    /** A portfolio gives its stop-loss up only to close or reverse the position. */
    boolean hasArmedStop() {
        return orders.stream()
                .anyMatch(each -> each.role == Order.Role.STOP
                        && each.terms.type() == OrderType.STOP_MARKET
                        && each.isArmed()
                        && !each.isEnded);
    }

    long dueLots(int side) {
        return sum(side, Order::isDue, order -> order.leavesLots);
    }

    /** Changes the position, and applies rules 5 and 6 to its exits. */
    void add(long moreUnits) {
        final int side = exitSide();
        final long before = against(side);
        final boolean wasDust = Math.abs(units) < shard.stepUnits() + shard.dustUnits;
        units += moreUnits;
        toCloseLots = Math.max(0, toCloseLots - Math.max(0, before - against(side)));
        if (shard.inSteps(before) > 0 && shard.inSteps(against(side)) == 0) {
            onFlat(side, wasDust);
        }
        for (Order order : orders) {
            if (order.parent == null || order.parent.isEnded) {
                cover(order);
            }
            if (!isOperator() && order.liveLots == 0) {
                final long ofWallet =
                        Math.clamp(shard.inSteps(against(order.side)) - order.promisedLots, 0, order.walletLots);
                order.walletLots -= ofWallet;
                order.promisedLots += ofWallet;
            }
        }
    }

    /** The stop entry of an OTO is placed when its first order has ended. */
    void coverWithReleasedStops() {
        for (Order order : orders) {
            if (order.parent != null && order.parent.isEnded && !order.isEnded) {
                cover(order);
            }
        }
    }

    /** A waiting stop's entry part shrinks by the position that it now protects (rule 5). */
    private void cover(Order stop) {
        final long lots = stop.isTriggered ? 0 : Math.clamp(against(stop.side) - stop.promisedLots, 0, stop.entryLots);
        stop.isOvertaken |= lots > 0 && stop.liveLots > 0; // it was sent as an entry
        stop.entryLots -= lots;
        stop.promisedLots += lots;
        stop.convertedLots += shard.dustUnits > 0 ? lots : 0;
    }

    /** The position was counted with another owner's remainder, which has taken too much from its stops' entry parts. */
    void uncover(long correctionUnits) {
        for (Order stop : orders) {
            if (stop.promisedLots <= against(stop.side)) {
                final long heldLots = Math.max(0, -stop.side * (units + correctionUnits) / TradedWorld.UNITS_PER_LOT);
                final long lots = Math.clamp(stop.promisedLots - heldLots, 0, stop.convertedLots);
                stop.entryLots += lots;
                stop.promisedLots -= lots;
                stop.convertedLots -= lots;
            }
        }
    }

    /** @param wasDust whether the position may have been less than a step, so that its exits may also stay for the next */
    private void onFlat(int side, boolean wasDust) {
        wantsStop = false;
        isReceivedWithoutStop &= enteringLots(side) > 0;
        requestedStopTicks = 0;
        hadStop = false;
        owesRecoveryAlert = false;
        toCloseLots = 0;
        spareLots = 0;
        for (Order order : orders) {
            if (order.side != side || !order.isExit()) {
                continue;
            }
            order.promisedLots = 0;
            order.convertedLots = 0;
            if (order.isCancelling && !order.wasReducing && order.liveLots > order.entryLots) {
                order.entryLots = order.liveLots; // it was sent as an entry, and is leaving as one
            }
            final boolean awaitsEntry =
                    order.parent == null ? isPortfolio && order.liveLots > 0 : !order.parent.isEnded;
            if (!wasDust
                    && !awaitsEntry
                    && (order.walletLots == 0 || shard.freeLots() == 0)
                    && !(order.entryLots > 0 && (order.isTriggered || order.liveLots > 0))) {
                order.entryLots = 0;
                order.isObsolete = true;
            }
        }
    }

    @Override
    public String toString() {
        return (isOperator() ? "the operator" : "strategy " + owner) + " on shard " + shard.id;
    }
}
