package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;

/**
 * The legs that a pair list has selected. The others get no new trade, but an open one is managed as before. Without a pair list, all
 * legs are selected.
 */
public final class PairSelection {
    /** This many fit into one input. */
    public static final int MAX_PAIRS = 400;

    /** An input's values. Valid during the call only. */
    public interface Selected {
        int strategyId();

        /** The number of pairs that the rule has examined; 0 ends the pair list. */
        int candidates();

        /** The time until the next selection is due. */
        long intervalSeconds();

        int count();

        /** @param index from 0, in the order of rank */
        int shardId(int index);
    }

    private static final int CANDIDATES = 0;
    private static final int COUNT = 1;
    private static final int TIME_NS = 2;
    private static final int INTERVAL_SECONDS = 3;
    private static final int FIELDS = 4;

    private static final long NS_PER_SECOND = 1_000_000_000L;
    /** A selection can need a download for each pair, and several attempts. */
    private static final long GRACE_SECONDS = 600;

    private final PortfolioLeg[] legs;
    private final long[] state;
    private final long[] removedPnlUnits;
    private final long[][] ranks;

    PairSelection(PortfolioLeg[] legs, StateBlocks blocks) {
        this.legs = legs;
        state = blocks.declare("the pair list", FIELDS);
        removedPnlUnits = blocks.declare("the PnL of removed shards", 1);
        ranks = new long[legs.length][];
        for (int i = 0; i < legs.length; i++) {
            ranks[i] = blocks.declare("the rank of shard " + legs[i].shard().shardId(), 1);
        }
    }

    public RejectReason replace(Selected selected, long nowNs) {
        int found = 0;
        for (PortfolioLeg leg : legs) {
            found += rankIn(selected, leg) == 0 ? 0 : 1;
        }
        if (selected.count() > selected.candidates()) {
            return RejectReason.INVALID_VALUE;
        } else if (found < selected.count()) {
            return RejectReason.UNKNOWN_SHARD; // or one is listed twice
        }
        state[CANDIDATES] = selected.candidates();
        state[COUNT] = selected.count();
        state[INTERVAL_SECONDS] = selected.intervalSeconds();
        state[TIME_NS] = exists() ? nowNs : 0;
        for (PortfolioLeg leg : legs) {
            ranks[leg.index()][0] = rankIn(selected, leg);
            if (forbidsEntry(leg)) {
                PortfolioHedges.cancelEntry(leg.hedge());
            }
            if (forbidsEntry(leg) && leg.firstLimitOrder() != null) {
                leg.markChanged();
            }
        }
        return RejectReason.NONE;
    }

    private static int rankIn(Selected selected, PortfolioLeg leg) {
        for (int i = 0; i < selected.count(); i++) {
            if (selected.shardId(i) == leg.shard().shardId()) {
                return i + 1;
            }
        }
        return 0;
    }

    /** Whether the strategy has a pair list. */
    public boolean exists() {
        return state[CANDIDATES] != 0;
    }

    /** Whether selections fail, or nothing runs the pair list. */
    public boolean isOverdue(long nowNs) {
        return exists() && (nowNs - timeNs()) / NS_PER_SECOND > state[INTERVAL_SECONDS] + GRACE_SECONDS;
    }

    /** From 1; 0 if the leg is not selected. Without a pair list, the leg's place in the definition. */
    public int rank(PortfolioLeg leg) {
        return exists() ? (int) ranks[leg.index()][0] : leg.index() + 1;
    }

    /** Whether a leg is neither selected nor in a trade. */
    public boolean forbidsEntry(PortfolioLeg leg) {
        return rank(leg) == 0 && leg.side() == 0;
    }

    public int candidates() {
        return (int) state[CANDIDATES];
    }

    public int count() {
        return (int) state[COUNT];
    }

    public long timeNs() {
        return state[TIME_NS];
    }

    /** The realised PnL of the legs that earlier versions had, which remains part of the strategy's equity. */
    long removedPnlUnits() {
        return removedPnlUnits[0];
    }

    /**
     * Whether a leg must not be removed. That includes a position below the venue's minimum that has a stop. What a stop has left of a spot
     * position may never be worth enough, so it does not keep its pair.
     */
    static boolean isInUse(PortfolioLeg leg) {
        final boolean awaitsExit = leg.reliesOnStop()
                || (leg.trade().hasRemainder()
                        && !leg.shard().instrument().kind().isSpot());
        final HedgedPosition hedge = leg.hedge();
        return leg.side() != 0
                || (hedge != null && !hedge.isFlat())
                || leg.holdsLimitOrders()
                || leg.firstLimitOrder() != null
                || (awaitsExit && leg.lots() != 0 && leg.shard().owners().areSeparate());
    }

    void onRemoved(PortfolioLeg leg) {
        removedPnlUnits[0] += leg.position().realisedUnits();
        leg.shard().owners().get(leg.strategyId()).keepRemainder();
    }
}
