package io.lockstep.simulation.stops;

import io.lockstep.codecs.log.TriggerBy;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A shard's owners, wallet and prices, and whether orders can reach its venue. */
final class ShardRecord {
    private static final int SAMPLES_TO_CONFIRM = 3;

    final int id;
    final int instrumentId;
    final boolean isSpot;
    final boolean isHedged;
    /** The operator first, then the strategies by id: the order of rule 2. */
    final List<Holding> holdings = new ArrayList<>();

    private final Setup setup;

    long walletUnits;
    long fills;
    /** The part of the operator's position that trades outside Lockstep have opened. */
    long suspenseUnits;

    /** How much of that recovered spot sales may have taken. The rules leave open which of the operator's coins they sold. */
    long doubtfulSuspenseUnits;

    /** The quantity that reduce-only exits closed beyond the whole position. A later report of an outside trade must explain it. */
    long unreportedBoughtUnits;

    long unreportedSoldUnits;
    /** The remainders of less than a step whose owner the rules leave open. */
    long dustUnits;

    long bidTicks;
    long askTicks;
    long lastTicks;
    long markTicks;
    long quotedNs;
    boolean isSynced;
    boolean hasGateway;
    boolean hasKillFile;
    /** How many more balance samples the venue's confirmation may take, after a restore or a difference. */
    private int samplesToConfirm;

    private long sampledNs;
    private long lowestTicks = Long.MAX_VALUE;

    ShardRecord(int id, Setup setup) {
        this.id = id;
        this.setup = setup;
        instrumentId = TradedWorld.instrument(id, setup.isHedged());
        isSpot = TradedWorld.isSpot(id);
        isHedged = setup.isHedged() && !isSpot;
        walletUnits = setup.rules().walletLots() * TradedWorld.UNITS_PER_LOT;
    }

    Holding holding(int owner) {
        for (Holding holding : holdings) {
            if (holding.owner == owner) {
                return holding;
            }
        }
        holdings.add(new Holding(
                this,
                owner,
                owner != Holding.OPERATOR && !setup.tickStrategies().contains(owner)));
        holdings.sort(Comparator.comparingInt(each -> each.isOperator() ? -1 : each.owner));
        return holding(owner);
    }

    /** The suspense account stands in for a strategy that a restored log does not have on this shard (rule 1). */
    Holding recoveredHolding(int owner, UserView view) {
        return holding(view.trades(owner, id) ? owner : Holding.OPERATOR);
    }

    /** The position that a manual exit without an owner applies to (rule 2). */
    Holding defaultHolding(UserView view) {
        final Holding operator = holding(Holding.OPERATOR);
        final List<Holding> holders = holdings.stream()
                .filter(each -> !each.isPortfolio && inSteps(each.lots()) != 0)
                .filter(each -> each.isOperator() || view.trades(each.owner, id))
                .toList();
        if (holders.size() != 1) {
            return operator;
        }
        final int side = holders.getFirst().exitSide();
        // Level 9 overlooks an entry that waits for its leverage.
        final long overlookedLots = view.level() >= StopChecker.OUTCOME_LEVEL
                ? 0
                : operator.sum(-side, order -> order.isOpenEntry() && order.awaitsLeverage, order -> order.leavesLots);
        return operator.enteringLots(side) == overlookedLots ? holders.getFirst() : operator;
    }

    /** One sample can consist of several reports. */
    void onSample(long nowNs) {
        if (nowNs - sampledNs > 5 * VirtualTime.SECOND) {
            sampledNs = nowNs;
            samplesToConfirm--;
        }
    }

    boolean isUnconfirmed() {
        return samplesToConfirm > 0;
    }

    void awaitConfirmation() {
        samplesToConfirm = SAMPLES_TO_CONFIRM;
    }

    Stream<Order> orders() {
        return holdings.stream().flatMap(holding -> holding.orders.stream());
    }

    long netUnits() {
        return holdings.stream().mapToLong(holding -> holding.units).sum();
    }

    /** The part of the venue's position that an order of this side would close. */
    long against(int side) {
        return Math.max(0, -side * netUnits() / TradedWorld.UNITS_PER_LOT);
    }

    long ownedUnits() {
        return holdings.stream()
                .mapToLong(holding -> Math.max(0, holding.units))
                .sum();
    }

    long unownedUnits() {
        return isSpot ? Math.max(0, walletUnits - ownedUnits()) : 0;
    }

    /** Without the remainders whose owner is open. */
    long unownedLots() {
        return Math.max(0, unownedUnits() - dustUnits) / TradedWorld.UNITS_PER_LOT;
    }

    long stepUnits() {
        return setup.rules().stepLots() * TradedWorld.UNITS_PER_LOT;
    }

    void poolRemainders() {
        dustUnits = Math.max(dustUnits, remainderUnits());
    }

    private long remainderUnits() {
        return holdings.stream()
                .mapToLong(holding -> Math.abs(holding.units) % stepUnits())
                .sum();
    }

    /** The unowned coins, and the remainders that count as flat. */
    long freeLots() {
        return (unownedUnits() + remainderUnits() + dustUnits) / TradedWorld.UNITS_PER_LOT;
    }

    long inSteps(long lots) {
        return lots - lots % setup.rules().stepLots();
    }

    long ticks(TriggerBy kind, int side) {
        return kind == TriggerBy.QUOTE ? quoteTicks(side) : kind == TriggerBy.MARK && !isSpot ? markTicks : lastTicks;
    }

    long quoteTicks(int side) {
        return side > 0 ? askTicks : bidTicks;
    }

    /** The venue values a market order at an average of recent prices, and has no minimum for reducing a derivative position. */
    boolean isBelowMinimum(int side, long lots, long ticks) {
        return (isSpot || lots > against(side))
                && TradedWorld.valueUnits(Math.min(ticks, lowestTicks), inSteps(lots)) < TradedWorld.MIN_NOTIONAL_UNITS;
    }

    void onQuote(long bid, long ask, long nowNs) {
        bidTicks = bid;
        askTicks = ask;
        quotedNs = nowNs;
        lowestTicks = Math.min(lowestTicks, bid);
        onPrice(TriggerBy.QUOTE, bid, ask);
    }

    void onPrice(TriggerBy kind, long sellTicks, long buyTicks) {
        lastTicks = kind == TriggerBy.LAST ? sellTicks : lastTicks;
        markTicks = kind == TriggerBy.MARK ? sellTicks : markTicks;
        for (Holding holding : holdings) {
            for (Order order : holding.orders) {
                order.notePrice();
                if ((isSynced || kind != TriggerBy.QUOTE)
                        && order.triggerBy == kind
                        && order.role != Order.Role.BACKSTOP) {
                    order.onPrice(order.side > 0 ? buyTicks : sellTicks);
                }
            }
        }
    }
}
