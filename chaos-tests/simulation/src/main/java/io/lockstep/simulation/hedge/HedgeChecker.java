package io.lockstep.simulation.hedge;

import static io.lockstep.simulation.world.VirtualTime.SECOND;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks the six rules of {@code ops/docs/trading/hedging.md} against the venues' ledgers and the alerts. It uses no class of the engine. */
final class HedgeChecker {
    /** Covers a few round trips, and {@code chaseNs}. */
    private static final long PROMPT_NS = 3 * SECOND;
    /** Covers a gateway's report, and the cancellation of a resting slice. */
    private static final long REPORT_NS = SECOND;

    /** Covers a lease, stale prices, and the longest delay of a retry. */
    private static final long NOTICE_NS = 12 * SECOND;
    /** A gateway finds a fill whose event was lost within this time. */
    private static final long LOST_FILL_NS = 65 * SECOND;

    private final HedgeCell cell;
    private final Leg first;
    private final Leg second;
    private final long deadlineNs;
    private final Watch imbalanced = new Watch();
    private final Watch balanced = new Watch();
    private final Watch unreported = new Watch();
    private final Watch connected = new Watch();

    /** Each cause takes its own time to be noticed. */
    private final Map<HedgeEvent, Watch> secondBlocked = Map.of(
            HedgeEvent.KILL,
            new Watch(),
            HedgeEvent.GATEWAY_DOWN,
            new Watch(),
            HedgeEvent.MAINTENANCE,
            new Watch(),
            HedgeEvent.FEED_DOWN,
            new Watch());

    /** The second leg's gateway is running, but disconnected or reconciling. */
    private final Watch secondOffline = new Watch();

    private final Watch endangered = new Watch();
    private final Watch[] working = {new Watch(), new Watch()};
    private final Watch[] killed = {new Watch(), new Watch()};

    private long imbalanceUnits;
    /** Whether more than the owner's trades has changed a leg since the position was last at rest. */
    private boolean isDisturbed;

    private boolean isClosing;
    private long disturbedNs;
    private long followsUntilNs;
    /** When the cell had booked the last reduction from outside. */
    private long noticedNs;
    /** The last trade of the first leg, unless it has restored the balance. It can offset a fill whose hedge is in flight. */
    private long sliceUnits;

    private long sliceNs;
    private Leg.@Nullable Trade unhedged;
    private long failedNs;
    private int failures;

    long longestUnreportedNs;
    long failedCostUnits;
    int failedHedges;

    /** Measures how long a condition has held. */
    private static final class Watch {
        long ns;

        long update(boolean holds) {
            ns = holds ? ns + HedgeCell.TICK_NS : 0;
            return ns;
        }
    }

    HedgeChecker(HedgeCell cell) {
        this.cell = cell;
        first = cell.first;
        second = cell.second;
        deadlineNs = cell.plan.giveUpNs() + 5 * SECOND;
    }

    /** @param closes whether an operator's close follows, which also works in a kill */
    void onDisturbance(boolean closes) {
        isDisturbed = true;
        isClosing |= closes;
        disturbedNs = cell.time.nowNs();
    }

    void onResume() {
        failures = 0;
        unhedged = null;
        failedNs = 0;
        followsUntilNs = 0;
    }

    /** The owner's tolerance or the larger minimum order, and on spot a remainder that the first leg cannot sell. */
    long toleratedUnits() {
        final long firstUnits = first.minUnits(cell.ticks());
        return Math.max(
                        cell.plan.toleranceLots() * Leg.LOT_UNITS,
                        Math.max(firstUnits, second.minUnits(cell.ticks())) - 1)
                + (first.rules.isSpot() && first.units() < firstUnits ? first.units() : 0);
    }

    /** @throws IllegalStateException that names the broken rule */
    void check() {
        for (Leg leg : cell.legs) {
            // A paused position near liquidation closes its second leg first (rule 3).
            if (leg.hasExit() || (cell.hasPauseAlert() && leg.isNearLiquidation(cell.ticks(), 55_000))) {
                onDisturbance(false);
            }
            working[leg.id].update(leg.canHedge());
            killed[leg.id].update(leg.has(HedgeEvent.KILL));
            for (Leg.Trade trade = leg.nextTrade(); trade != null; trade = leg.nextTrade()) {
                onTrade(leg, trade);
                imbalanceUnits += trade.units();
            }
        }
        imbalanceUnits = first.units() + second.units();
        final boolean isImbalanced = Math.abs(imbalanceUnits) > toleratedUnits();
        final boolean isBooked = first.isBooked() && second.isBooked() && cell.log.hasLeader();
        imbalanced.update(isImbalanced && isBooked);
        noticedNs = isBooked ? Math.min(noticedNs, cell.time.nowNs()) : noticedNs;
        balanced.update(!isImbalanced && isBooked);
        connected.update(first.isConnected() && second.isConnected());
        secondBlocked.forEach((cause, watch) ->
                watch.update(first.isConnected() && !first.has(HedgeEvent.REJECTIONS) && isVisible(cause)));
        secondOffline.update(first.isConnected() && !first.has(HedgeEvent.REJECTIONS) && second.gateways.isOffline());
        if (Math.min(bothWorkNs(), cell.time.nowNs() - disturbedNs) > NOTICE_NS && balanced.ns > SECOND) {
            isDisturbed = false;
            isClosing = false;
        }
        checkAlert(isImbalanced);
        checkProgress();
    }

    /** Nothing reaches a gateway from a silent venue, not even its refusals. */
    private boolean isVisible(HedgeEvent cause) {
        return second.has(cause)
                && (cause != HedgeEvent.MAINTENANCE
                        || !(second.has(HedgeEvent.OUTAGE) || second.has(HedgeEvent.LOST_RESPONSES)));
    }

    private long bothWorkNs() {
        return Math.min(working[0].ns, working[1].ns);
    }

    private void checkAlert(boolean isImbalanced) {
        final boolean hasAlert = cell.hasUnhedgedAlert() || (isImbalanced && cell.hasRecoveredLegAlert());
        require(
                hasAlert || imbalanced.ns <= deadlineNs + SECOND,
                6,
                "an imbalance has outlasted its deadline without an alert");
        require(!hasAlert || balanced.ns <= SECOND || imbalanceUnits != 0, 6, "a balanced position has an alert");
        final boolean lacksFills =
                (!first.isBooked() && first.hasOutageAlert()) || (!second.isBooked() && second.hasOutageAlert());
        longestUnreportedNs =
                Math.max(longestUnreportedNs, unreported.update(isImbalanced && !hasAlert && !lacksFills));
        require(unreported.ns <= LOST_FILL_NS + deadlineNs, 6, "the cell has not noticed an imbalance");
    }

    private void checkProgress() {
        final Leg larger = Math.abs(first.units()) > Math.abs(second.units()) ? first : second;
        if (isDisturbed) {
            require(actionableNs(larger) <= deadlineNs, 5, "the larger leg does not follow");
        } else {
            require(
                    actionableNs(second) <= PROMPT_NS,
                    second.rules.hasMaker() || !second.events.isEmpty() ? 4 : 1,
                    "the second leg does not hedge");
            require(actionableNs(first) <= deadlineNs, 3, "the first leg does not restore the balance");
        }
        failedNs = failedNs != 0 && cell.legs.stream().anyMatch(leg -> leg.isNearLiquidation(cell.ticks(), 55_000))
                ? 0
                : failedNs;
        endangered.update(bothWorkNs() > NOTICE_NS
                && cell.legs.stream()
                        .anyMatch(leg -> Math.abs(leg.units()) > toleratedUnits()
                                && leg.isNearLiquidation(cell.ticks(), 45_000)));
        require(endangered.ns <= PROMPT_NS + cell.plan.slices() * SECOND, 5, "a leg stays near its liquidation price");
    }

    /** For how long a leg could have removed the imbalance. */
    private long actionableNs(Leg leg) {
        return Math.min(imbalanced.ns, Math.min(connected.ns, working[leg.id].ns) - NOTICE_NS);
    }

    private void onTrade(Leg leg, Leg.Trade trade) {
        final long nowNs = cell.time.nowNs();
        final long afterUnits = Math.abs(imbalanceUnits + trade.units());
        final boolean unbalances = afterUnits > Math.max(Math.abs(imbalanceUnits), toleratedUnits());
        if (trade.units() == 0) {
            onDisturbance(false); // until it is booked, the operator's trade shows in the leg's units
            return;
        } else if (trade.ownerId() != HedgeOwners.OWNER) {
            followsUntilNs = unbalances
                            && Math.abs(imbalanceUnits) <= toleratedUnits()
                            && balanced.ns > SECOND
                            && connected.ns > NOTICE_NS
                    ? nowNs + cell.plan.cooldownNs()
                    : 0;
            noticedNs = Long.MAX_VALUE;
            onDisturbance(false);
            return;
        }
        require(
                isClosing || killed[leg.id].ns - (nowNs - trade.acceptedNs()) <= NOTICE_NS,
                4,
                "an order was sent in a kill");
        checkFollowing(leg, trade, nowNs);
        if (leg == first) {
            followsUntilNs = unbalances ? 0 : followsUntilNs; // if its hedge fails, rule 3 buys this slice back
            sliceUnits = trade.units();
            sliceNs = nowNs;
        }
        checkBalance(leg, trade, unbalances, nowNs);
    }

    private void checkBalance(Leg leg, Leg.Trade trade, boolean unbalances, long nowNs) {
        if (isDisturbed) {
            unhedged = null;
        } else if (leg == second) {
            require(
                    !unbalances
                            || Long.signum(sliceUnits) == Long.signum(trade.units())
                            || cell.plan.owner() == HedgePlan.Owner.QUOTER,
                    1,
                    "a fill was hedged twice");
        } else if (unbalances) {
            require(
                    secondOffline.ns <= REPORT_NS
                            && secondBlocked.values().stream().allMatch(watch -> watch.ns <= NOTICE_NS),
                    2,
                    "a slice has traded although the second leg cannot");
            require(
                    trade.acceptedNs() <= failedNs || nowNs > failedNs + cell.plan.cooldownNs() - SECOND,
                    3,
                    "a slice has traded in the cooldown");
            unhedged = trade;
        } else if (unhedged != null
                && Math.abs(imbalanceUnits) > toleratedUnits()
                && trade.acceptedNs() - unhedged.acceptedNs() >= cell.plan.giveUpNs()
                && !trade.isMaker()) {
            onRestored(trade, unhedged);
        }
    }

    private void checkFollowing(Leg leg, Leg.Trade trade, long nowNs) {
        final boolean grows = Long.signum(trade.units()) == Long.signum(leg.units());
        if (grows
                && trade.acceptedNs() - (leg == first || nowNs - sliceNs < SECOND ? HedgeCell.TICK_NS : 0)
                        <= noticedNs) {
            followsUntilNs = 0; // it was sent before the cell could know
        }
        require(
                !grows || nowNs >= followsUntilNs || connected.ns < NOTICE_NS,
                5,
                "a leg has grown after a reduction from outside");
    }

    /** The first leg has traded back. The cost is that of the round trip, with both fees. */
    private void onRestored(Leg.Trade trade, Leg.Trade slice) {
        sliceUnits = 0;
        failedCostUnits -= trade.cashUnits() - Math.round((double) slice.cashUnits() * trade.units() / slice.units());
        if (Math.abs(imbalanceUnits + trade.units()) <= toleratedUnits()) {
            failedHedges++;
            failedNs =
                    working[0].ns > NOTICE_NS + deadlineNs && !first.has(HedgeEvent.THIN_BOOK) ? cell.time.nowNs() : 0;
            require(
                    ++failures < 3 || cell.hasPauseAlert() || cell.hasUnhedgedAlert() || cell.isStopped(),
                    3,
                    "three hedges have failed without a pause");
        }
    }

    private void require(boolean holds, int rule, String otherwise) {
        if (!holds) {
            throw new IllegalStateException("rule " + rule + ": " + otherwise);
        }
    }
}
