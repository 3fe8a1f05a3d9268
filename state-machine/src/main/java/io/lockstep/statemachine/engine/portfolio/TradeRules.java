package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import org.jspecify.annotations.Nullable;

/** The rules for all trades of a portfolio: its pair list, a limit on open positions, a cooldown, and profit targets by age. */
public final class TradeRules {
    public static final String UNAVAILABLE = "trade management needs behaviour level "
            + Behaviour.TRADE_MANAGEMENT.level() + ": run lockstep command upgrade";

    public static final String CANNOT_ADJUST =
            "resizing a trade, its history and targets with a limit need behaviour level "
                    + Behaviour.ADJUSTABLE_TRADES.level() + ": run lockstep command upgrade";
    public static final long NO_TARGET = Long.MAX_VALUE;

    private static final int MAX_TARGETS = 32;

    /** Stored plus one, so that 0 is no limit. */
    private static final int MAX_POSITIONS = 0;

    private static final int COOLDOWN_NS = 1;
    private static final int TARGETS = 2;
    private static final int AGES_NS = 3;
    private static final int RETURNS_PPM = AGES_NS + MAX_TARGETS;

    private final PortfolioLeg[] legs;
    private final Levels levels;
    private final long[] state;
    private final PairSelection pairs;

    TradeRules(PortfolioLeg[] legs, Levels levels, StateBlocks blocks) {
        this.legs = legs;
        this.levels = levels;
        state = blocks.declare("the trade rules", RETURNS_PPM + MAX_TARGETS);
        pairs = new PairSelection(legs, blocks);
    }

    public PairSelection pairs() {
        return pairs;
    }

    /** A leg of the previous version is not part of this one. */
    void onRemoved(PortfolioLeg leg, TradeRules previous) {
        if (levels.has(Behaviour.PAIR_LISTS)) {
            pairs.onRemoved(leg);
        }
        if (levels.has(Behaviour.OWNED_MONEY)) {
            final Owner owner = leg.shard().owners().get(leg.strategyId());
            owner.keepProfit();
            owner.keepPause(leg.trade().pausedUntilNs(previous.state[COOLDOWN_NS]));
        }
    }

    public boolean canSetLeverage() {
        return levels.has(Behaviour.VENUE_EVENTS);
    }

    public boolean canHedge() {
        return levels.has(Behaviour.HEDGED_POSITIONS);
    }

    public boolean canAdjustTrades() {
        return levels.has(Behaviour.ADJUSTABLE_TRADES);
    }

    /** @throws IllegalStateException below the behaviour level */
    public void requireAdjustable() {
        if (!canAdjustTrades()) {
            throw new IllegalStateException(CANNOT_ADJUST);
        }
    }

    public boolean areAvailable() {
        return levels.has(Behaviour.TRADE_MANAGEMENT);
    }

    /** @throws IllegalStateException below the behaviour level */
    public void requireAvailable() {
        if (!areAvailable()) {
            throw new IllegalStateException(UNAVAILABLE);
        }
    }

    public boolean isEmpty() {
        return state[MAX_POSITIONS] == 0 && state[COOLDOWN_NS] == 0 && state[TARGETS] == 0;
    }

    public void clear() {
        if (!isEmpty()) {
            for (int i = 0; i < state.length; i++) {
                state[i] = 0;
            }
            markLegs();
        }
    }

    void setMaxPositions(long count) {
        state[MAX_POSITIONS] = count + 1;
    }

    void setCooldownNs(long durationNs) {
        state[COOLDOWN_NS] = durationNs;
    }

    void setProfitTarget(long ageNs, long returnPpm) {
        int at = 0;
        while (at < state[TARGETS] && state[AGES_NS + at] != ageNs) {
            at++;
        }
        if (at == MAX_TARGETS) {
            throw new IllegalStateException("a strategy can have " + MAX_TARGETS + " profit targets: use fewer ages");
        }
        state[AGES_NS + at] = ageNs;
        state[RETURNS_PPM + at] = returnPpm;
        state[TARGETS] = Math.max(state[TARGETS], at + 1);
        markLegs();
    }

    private void markLegs() {
        for (PortfolioLeg leg : legs) {
            leg.markChanged();
        }
    }

    /** The return at which a trade of this age is closed, or {@link #NO_TARGET}. */
    public long returnPpm(long ageNs) {
        int latest = -1;
        for (int i = 0; i < state[TARGETS]; i++) {
            if (state[AGES_NS + i] <= ageNs && (latest < 0 || state[AGES_NS + i] > state[AGES_NS + latest])) {
                latest = i;
            }
        }
        return latest < 0 ? NO_TARGET : state[RETURNS_PPM + latest];
    }

    /** The age at which the next target applies, or {@link #NO_TARGET}. */
    long nextAgeNs(long ageNs) {
        long nextNs = NO_TARGET;
        for (int i = 0; i < state[TARGETS]; i++) {
            nextNs = state[AGES_NS + i] > ageNs ? Math.min(nextNs, state[AGES_NS + i]) : nextNs;
        }
        return nextNs;
    }

    /** Why a leg must not open a position now; null if it may, or already has one. */
    @Nullable
    String entryRefusal(PortfolioLeg leg) {
        return entryRefusal(leg, 0);
    }

    /** The same for both legs of a hedged position, which count as two positions. */
    @Nullable
    String entryRefusal(PortfolioLeg first, PortfolioLeg second) {
        final String refusal = entryRefusal(first, 0);
        return refusal != null ? refusal : entryRefusal(second, isOccupied(first) ? 0 : 1);
    }

    private @Nullable String entryRefusal(PortfolioLeg leg, int otherEntries) {
        if (pairs.forbidsEntry(leg)) {
            return "entry skipped: the pair list has not selected the instrument";
        } else if (leg.trade().isPaused(state[COOLDOWN_NS]) && leg.side() == 0) {
            return "entry skipped: the instrument is in a cooldown";
        } else if (state[MAX_POSITIONS] == 0 || isOccupied(leg)) {
            return null;
        }
        int occupied = otherEntries;
        for (PortfolioLeg each : legs) {
            occupied += isOccupied(each) ? 1 : 0;
        }
        return occupied < state[MAX_POSITIONS] - 1 ? null : "entry skipped: the limit on open positions is reached";
    }

    private static boolean isOccupied(PortfolioLeg leg) {
        if (leg.side() != 0
                || leg.target().orderId() != SyntheticOrder.NONE
                || TargetLimits.isUnderWay(leg)
                || PortfolioHedges.targetSide(leg) != 0) {
            return true;
        }
        for (SyntheticOrder order = leg.firstLimitOrder(); order != null; order = leg.nextLimitOrder(order)) {
            if (!order.isHeld()) {
                return true;
            }
        }
        return false;
    }
}
