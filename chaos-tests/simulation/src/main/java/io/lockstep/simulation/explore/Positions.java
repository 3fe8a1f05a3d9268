package io.lockstep.simulation.explore;

import io.lockstep.statemachine.engine.protection.OwnedPosition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Derives each owner's position and exits from the accepted requests and the venue's fills: rules 1 to 6 of the manual's page on stops. */
final class Positions {
    /** An entry that has a stop. */
    private static final class Entry {
        final Owner owner;
        final Exit stop;
        /** 0 until the order of a strategy is reported. */
        long orderId;

        long openLots;
        boolean hasProtectedFills;
        long filledLots;
        boolean hasMetKillFile;
        /** Whether it is an OTO whose stop becomes a stop entry if no fill opens a position. */
        boolean mayLeaveStopEntry;

        Entry(Owner owner, long orderId, long lots, Exit stop) {
            this.owner = owner;
            this.orderId = orderId;
            this.stop = stop;
            openLots = lots;
        }
    }

    final Owner operator;
    final Owner strategy;

    private final Setup setup;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<Long, Owner> orderOwners = new HashMap<>();
    /** The signed quantities of the operator's open market orders. */
    private final Map<Long, Long> plainOrders = new HashMap<>();

    /** The operator's entries that were open when a command closed its whole position. */
    private final Set<Long> endedEntries = new HashSet<>();

    private final Set<Long> shardCloses = new HashSet<>();
    private boolean isShardCloseDue;

    /** What cancelled entries have added to the net position since {@code close --shard}, which closes that too. */
    private long lateLots;

    private long walletLots;

    Positions(Setup setup) {
        this.setup = setup;
        operator = new Owner(setup.isSpot());
        strategy = new Owner(setup.isSpot());
        walletLots = setup.openingLots();
    }

    long sum(ToLongFunction<Owner> quantity) {
        return quantity.applyAsLong(operator) + quantity.applyAsLong(strategy);
    }

    boolean hasExit(Predicate<Exit> filter) {
        return operator.has(filter) || strategy.has(filter);
    }

    long netLots() {
        return sum(Owner::lots);
    }

    long unownedLots() {
        return setup.isSpot() ? walletLots - sum(owner -> owner.held(1)) : 0;
    }

    boolean isShardCloseDue() {
        return isShardCloseDue;
    }

    long enteringLots(Owner owner) {
        long lots = 0;
        for (Entry entry : entries) {
            lots += entry.owner == owner ? entry.openLots : 0;
        }
        for (long plainLots : plainOrders.values()) {
            lots += owner == operator ? Math.max(0, plainLots) : 0;
        }
        return lots;
    }

    /** Whether an entry is still open although its position has ended. */
    boolean hasOrphanedEntry() {
        return entries.stream().anyMatch(Positions::isOrphaned);
    }

    private static boolean isOrphaned(Entry entry) {
        return entry.hasProtectedFills && !entry.owner.exits.contains(entry.stop);
    }

    boolean isExit(VenueOrder order) {
        return !plainOrders.containsKey(order.id) && entry(order.id) == null;
    }

    boolean isShardClose(VenueOrder order) {
        return shardCloses.contains(order.id);
    }

    /** Rule 2: the owner to whom a manual exit applies. */
    Owner manualOwner() {
        return !setup.hasPortfolio() && operator.lots() == 0 && enteringLots(operator) == 0 && strategy.lots() != 0
                ? strategy
                : operator;
    }

    void onPlainOrder(long orderId, long signedLots) {
        plainOrders.put(orderId, signedLots);
    }

    void onShardClose(long orderId) {
        shardCloses.add(orderId);
        isShardCloseDue = true;
        onTradeEnded(operator);
    }

    /** Rule 6. The strategy never adds to a position, so only the operator can have such entries. */
    void onTradeEnded(Owner owner) {
        if (owner == operator && operator.lots() > 0) {
            entries.stream().filter(entry -> entry.owner == owner).forEach(entry -> endedEntries.add(entry.orderId));
            plainOrders.keySet().stream()
                    .filter(id -> plainOrders.getOrDefault(id, 0L) > 0)
                    .forEach(endedEntries::add);
        }
    }

    void onEntry(Owner owner, long orderId, long signedLots, boolean hasTarget) {
        final Exit stop = Exit.stop(Long.signum(signedLots), 0);
        stop.hasTarget = hasTarget;
        entries.add(new Entry(owner, orderId, Math.abs(signedLots), stop));
        entries.getLast().mayLeaveStopEntry = owner == operator && !hasTarget && !setup.isSpot();
    }

    /** Rule 5, for a stop or an OCO that sells. */
    void onManualStop(long orderId, long lots, boolean hasTarget) {
        final Owner owner = manualOwner().lots() >= lots ? manualOwner() : operator;
        final Exit stop = Exit.stop(1, Math.min(lots, owner.held(1) + (setup.isSpot() ? enteringLots(owner) : 0)));
        stop.hasTarget = hasTarget;
        if (isPortfolioAgainstEntries()) {
            stop.maxLots = lots;
        }
        stop.excessLots = lots - stop.maxLots;
        if (setup.isSpot()) {

            stop.excessLots = Math.min(stop.excessLots, unownedLots());
            stop.grow(lots - stop.excessLots - stop.maxLots);
        }
        link(owner, stop, orderId);
        owner.exits.add(stop);
    }

    /** The orders that {@code set-stop} and {@code close --quantity} open are reported as the operator's, whoever holds the position. */
    void onTradeCommand(Exit exit, Iterable<Responses.Output> response) {
        final Owner owner = manualOwner();
        owner.exits.add(exit);
        for (Responses.Output output : response) {
            if (output instanceof Responses.OrderStatus status
                    && !status.isOfStrategy()
                    && orderOwners.putIfAbsent(status.orderId(), owner) == null) {
                exit.orderIds.add(status.orderId());
            }
        }
    }

    private void link(Owner owner, Exit stop, long firstOrderId) {
        for (long id = firstOrderId; id <= firstOrderId + (stop.hasTarget ? 1 : 0); id++) {
            stop.orderIds.add(id);
            orderOwners.put(id, owner);
        }
    }

    void onOrderStatus(Responses.OrderStatus status) {
        final Owner owner = status.isOfStrategy() ? strategy : operator;
        final Entry unreported = entry(0);
        if (orderOwners.putIfAbsent(status.orderId(), owner) == null
                && unreported != null
                && owner == strategy
                && status.sign() == unreported.stop.direction) {
            unreported.orderId = status.orderId();
        }
        if (status.isEnded()) {
            final Entry entry = entry(status.orderId());
            if (entry != null && entry.openLots > 0 && owner == strategy && setup.hasPortfolio()) {
                entry.orderId = 0; // a target is retried under a new id
            } else {
                entries.remove(entry);
            }
            if (entry != null && entry.mayLeaveStopEntry && !entry.hasProtectedFills && entry.filledLots > 0) {
                entry.stop.grow(Math.min(entry.filledLots, operator.held(1)));
                entry.stop.excessLots = entry.filledLots - entry.stop.maxLots;
                entry.stop.isExcessOptional = isPortfolioAgainstEntries();
                link(operator, entry.stop, entry.orderId + 1);
                operator.exits.add(entry.stop);
            }
            plainOrders.remove(status.orderId());
        }
    }

    /** Rule 7: in a halt, stops lose their entry parts. A stop entry ends, unless it may have to protect the fills of an open entry. */
    void onRestriction(Restriction restriction) {
        entries.forEach(entry -> entry.hasMetKillFile = restriction == Restriction.KILL_FILE);
        isShardCloseDue &= restriction != Restriction.KILL_FILE;
        strategy.waiveStrategyCloses();
        operator.exits.forEach(exit -> exit.isExcessOptional = !setup.isSpot());
        if (setup.isSpot() || restriction == Restriction.KILL_FILE) {
            return;
        }
        operator.exits.removeIf(exit -> exit.maxLots == 0 && !exit.isTriggered && enteringLots(operator) == 0);
        for (Exit exit : operator.exits) {
            if (!exit.isTriggered) {
                exit.grow(exit.excessLots);
                exit.excessLots = 0;
            }
        }
        entries.forEach(entry -> entry.mayLeaveStopEntry = false);
    }

    private boolean isPortfolioAgainstEntries() {
        return setup == Setup.PERPETUAL_PORTFOLIO && strategy.lots() > 0;
    }

    void onSettled() {
        entries.removeIf(entry -> entry.orderId == 0 && !entry.hasMetKillFile);
        operator.onSettled(enteringLots(operator) > 0);
        strategy.onSettled(false);
    }

    /** @param listed the positions after the fill; used only where the manual permits several results */
    void onFill(VenueOrder order, long lots, List<OwnedPosition> listed) {
        final long netBefore = netLots();
        final Entry entry = order.id == VenueOrder.OUTSIDE ? null : entry(order.id);
        final boolean extendsClose = extendsClose(order, entry);
        if (entry != null) {
            fillEntry(entry, lots);
        } else if (order.id == VenueOrder.OUTSIDE || isShardClose(order) || plainOrders.containsKey(order.id)) {
            fillShared(order, lots, Rules.listedLots(listed, true));
        } else if (continuesShardClose(order, lots)) {
            lateLots -= lots;
            fillShared(order, lots, Rules.listedLots(listed, true));
        } else {
            fillExit(order, lots, Rules.listedLots(listed, false));
        }
        if (extendsClose) {
            operator.exits.add(Exit.close(order.sign, Math.min(lots, operator.held(order.sign))));
        }
        lateLots += isShardCloseDue && strategy.lots() != 0 && endedEntries.contains(order.id) ? lots : 0;
        walletLots += order.sign * lots;
        if (setup.isSpot() && unownedLots() == 0 && operator.lots() <= 0) {
            operator.exits.removeIf(exit -> exit.excessLots > 0);
        }
        isShardCloseDue &= netLots() * netBefore > 0 && Math.abs(netLots()) <= Math.abs(netBefore);
        if (isPortfolioAgainstEntries()) {
            operator.exits.forEach(exit -> exit.isExcessOptional = true);
        }
    }

    /** Rule 6: a close also takes an ended entry's late fill, and {@code close --shard} what an offsetting exit adds to the net position. */
    private boolean extendsClose(VenueOrder order, @Nullable Entry entry) {
        if (endedEntries.contains(order.id)) {
            return entry == null || !isOrphaned(entry); // an orphan's fill gets its close in fillEntry
        }
        return isShardCloseDue
                && orderOwners.get(order.id) == strategy
                && strategy.held(-order.sign) > 0
                && order.sign * netLots() > 0;
    }

    /** Rule 2: the first close has taken the operator's late fill before the strategy's position, so the second close takes that rest. */
    private boolean continuesShardClose(VenueOrder order, long lots) {
        return lots <= lateLots
                && orderOwners.get(order.id) == operator
                && operator.held(-order.sign) < lots
                && !operator.has(exit -> exit.orderIds.contains(order.id));
    }

    private @Nullable Entry entry(long orderId) {
        for (Entry entry : entries) {
            if (entry.orderId == orderId) {
                return entry;
            }
        }
        return null;
    }

    private void fillEntry(Entry entry, long lots) {
        final Owner owner = entry.owner;
        final int direction = entry.stop.direction;
        final long before = owner.held(direction);
        owner.trade(direction * lots);
        entry.openLots -= lots;
        entry.filledLots += lots;
        final long added = owner.held(direction) - before;
        if (isOrphaned(entry)) {
            owner.exits.add(Exit.close(direction, added));
        } else if (owner == strategy && setup.hasPortfolio()) {
            owner.exits.add(Exit.stop(direction, Exit.WHOLE_POSITION));
        } else if (added > 0) {
            entry.stop.grow(added);
            if (!entry.hasProtectedFills) {
                entry.hasProtectedFills = true;
                link(owner, entry.stop, entry.orderId + 1);
                owner.exits.add(entry.stop);
            }
        }
    }

    /** Rules 2 and 3. */
    private void fillShared(VenueOrder order, long filledLots, long reportedStrategyLots) {
        final boolean isSpotSale = setup.isSpot() && order.sign < 0;
        final long fromWallet = !isSpotSale
                ? 0
                : order.id == VenueOrder.OUTSIDE
                        ? Math.min(filledLots, unownedLots())
                        : Math.max(0, filledLots - netLots());
        Verdict.require(
                fromWallet == 0 || !isShardClose(order) || order.isOvertaken,
                "rule 4: close --shard sold unowned coins");

        final long lots = filledLots - fromWallet;
        final long max = Math.min(lots, strategy.held(-order.sign));
        long fromStrategy = Math.clamp(lots - operator.held(-order.sign), 0, max);
        if (hasExit(Exit::mayFill) || plainOrders.keySet().stream().anyMatch(id -> id != order.id)) {
            fromStrategy = Math.clamp(order.sign * (reportedStrategyLots - strategy.lots()), fromStrategy, max);
        }
        strategy.trade(order.sign * fromStrategy);
        if (fromStrategy > 0) {
            strategy.waiveStrategyCloses();
        }
        operator.trade(order.sign * (lots - fromStrategy));
        if (netLots() == 0 && !plainOrders.containsKey(order.id)) {
            operator.trade(-operator.lots());
            strategy.trade(-strategy.lots());
        }
    }

    /** Rules 4 and 5. If stops for a position and for unowned coins are both due, either may be filled first. */
    private void fillExit(VenueOrder order, long lots, long reportedOperatorLots) {
        final Owner owner = orderOwners.getOrDefault(order.id, operator);
        final long closable = Math.min(lots, owner.held(-order.sign));
        final boolean sellsWallet =
                setup.isSpot() && order.sign < 0 && owner.has(exit -> exit.isTriggered && exit.excessLots > 0);
        final long closed = sellsWallet ? Math.clamp(owner.lots() - reportedOperatorLots, 0, closable) : closable;
        final long beyond = lots - closed + owner.deduct(order, closed);
        if ((order.sign < 0 ? owner.deductExcess(beyond) : beyond) > 0 || (sellsWallet && beyond > unownedLots())) {
            if (order.isOvertaken) {
                throw Verdict.exemption(
                        "an outside trade overtook an exit that filled before the venue answered again");
            }
            throw Verdict.violation(
                    closed < lots
                            ? "rule 4: an exit closed more than its owner held"
                            : "rule 6: a position was closed by an exit that had ended or was not due");
        }
        owner.trade(order.sign * (setup.isSpot() ? lots - beyond : lots));
    }
}
