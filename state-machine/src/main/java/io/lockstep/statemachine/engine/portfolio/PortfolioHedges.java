package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.hedge.Hedges;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import org.jspecify.annotations.Nullable;

/** The hedged positions of a portfolio or bot. It applies the rules for entries, which {@link Hedges} does not know. */
public final class PortfolioHedges {
    public static final String LEG_IN_USE =
            "a leg belongs to another hedged position: set that one's target to 0, and wait until it is flat";

    private final PortfolioHost host;

    PortfolioHedges(PortfolioHost host) {
        this.host = host;
    }

    /** The position on exactly these legs, in this order; otherwise null. */
    public static @Nullable HedgedPosition find(PortfolioLeg first, PortfolioLeg second) {
        final HedgedPosition position = first.hedge();
        return position != null
                        && position.first().shard() == first.shard()
                        && position.second().shard() == second.shard()
                ? position
                : null;
    }

    /** The position on these legs in either order; otherwise null. */
    public static @Nullable HedgedPosition joining(PortfolioLeg one, PortfolioLeg other) {
        return one.hedge() == other.hedge() ? one.hedge() : null;
    }

    /** Whether a target neither opens a position, nor takes one beyond its current target. */
    public static boolean isReduction(PortfolioLeg first, PortfolioLeg second, long lots) {
        if (lots == 0) {
            return !holdsUnpaired(first, second);
        }
        final long plannedLots = plannedLots(first, second);
        return lots >= Math.min(0, plannedLots) && lots <= Math.max(0, plannedLots);
    }

    /** Whether a target is on the other side of the current one. */
    public static boolean isReversal(PortfolioLeg first, PortfolioLeg second, long lots) {
        return Long.signum(lots) * plannedLots(first, second) < 0;
    }

    private static long plannedLots(PortfolioLeg first, PortfolioLeg second) {
        final HedgedPosition position = find(first, second);
        return position == null ? 0 : position.hedgesFills() ? first.lots() : position.targetLots();
    }

    /** A new position would adopt such holdings, and balance them before it closes them. */
    private static boolean holdsUnpaired(PortfolioLeg first, PortfolioLeg second) {
        return first.hedge() == null && second.hedge() == null && (first.side() != 0 || second.side() != 0);
    }

    /** Returns false if a leg belongs to another hedged position. An entry that the trade rules forbid is skipped, like any other. */
    public boolean requestTarget(PortfolioLeg first, PortfolioLeg second, long lots) {
        host.requireHedgeable(first.shard(), second.shard());
        final String refusal = lots == 0 || first.side() != 0 ? null : entryRefusal(first, second);
        if (refusal != null) {
            note(first, refusal);
            cancelEntry(find(first, second));
        } else if (lots == 0 && !holdsUnpaired(first, second)) {
            final HedgedPosition position =
                    joining(first, second); // strategies repeat this call for every possible pair
            if (position != null) {
                position.requestTarget(0);
            }
        } else if (canOpen(first, second)) {
            final HedgedPosition position = host.openHedge(first.shard(), second.shard());
            position.requestTarget(lots);
            if (position.hasPhase()) {
                dropOwnEntry(first);
                dropOwnEntry(second);
            }
        } else {
            return false;
        }
        return true;
    }

    /** The hedged target replaces an entry that has had no fill. A new stop would otherwise be bound to that entry's side, and end with it. */
    private static void dropOwnEntry(PortfolioLeg leg) {
        if (leg.side() == 0 && leg.target().isPending() && leg.target().value() != 0) {
            leg.target().drop();
            leg.markChanged();
        }
    }

    private static @Nullable String entryRefusal(PortfolioLeg first, PortfolioLeg second) {
        return first.isWarm() && second.isWarm()
                ? first.portfolio().rules().entryRefusal(first, second)
                : "hedged target not traded: a leg is still warming up";
    }

    /** @throws IllegalStateException if a leg belongs to another hedged position, because the strategy would otherwise trade unhedged */
    public void requestFillHedging(PortfolioLeg first, PortfolioLeg second) {
        host.requireHedgeable(first.shard(), second.shard());
        if (!canOpen(first, second)) {
            throw new IllegalStateException(
                    "the fills of " + first.shard().instrument().symbol() + " cannot be hedged, because " + LEG_IN_USE);
        }
        host.openHedge(first.shard(), second.shard()).requestFillHedging();
    }

    private boolean canOpen(PortfolioLeg first, PortfolioLeg second) {
        return host.hedges().check(first.strategyId(), first.shard(), second.shard()) == RejectReason.NONE
                && !hedgesOtherFills(first.hedge(), first)
                && !hedgesOtherFills(second.hedge(), first);
    }

    /** Such a position is needed even while it is flat. */
    private static boolean hedgesOtherFills(@Nullable HedgedPosition position, PortfolioLeg first) {
        return position != null && position.hedgesFills() && position.first().shard() != first.shard();
    }

    /** Drops a target that has had no fill yet. */
    static void cancelEntry(@Nullable HedgedPosition position) {
        if (position != null && !position.hedgesFills() && position.first().isFlat()) {
            position.requestTarget(0);
        }
    }

    /** The strategy has closed one leg. */
    static void onClose(@Nullable HedgedPosition position) {
        cancelEntry(position);
        if (position != null) {
            position.dropNextTrade();
        }
    }

    /** A trade has ended, and the rules for entries now apply to the target of the next one. */
    public void reviewEntry(HedgedPosition position) {
        final PortfolioLeg first = position.first().shard().owners().find(position.ownerId());
        final PortfolioLeg second = position.second().shard().owners().find(position.ownerId());
        final String refusal = first == null || second == null ? null : entryRefusal(first, second);
        if (first != null && refusal != null) {
            note(first, refusal);
            position.requestTarget(0);
        }
    }

    /** The sign that a hedged trade, or else a hedged target, gives a leg; 0 without either. */
    static int targetSide(PortfolioLeg leg) {
        final HedgedPosition position = leg.hedge();
        if (position == null) {
            return 0;
        }
        final int side = position.side(leg.shard());
        return side != 0
                ? side
                : Long.signum(position.targetLots()) * (position.first().shard() == leg.shard() ? 1 : -1);
    }

    /** The sum of both legs, in 10^-8 of the first leg's base asset. */
    public static long imbalanceUnits(HedgedPosition position) {
        return position.imbalanceUnits()
                * (position.first().shard().instrument().unitsPerLot()
                        / position.first().unitsPerLot());
    }

    private void note(PortfolioLeg leg, String message) {
        final StrategyTrace trace = host.trace();
        if (trace != null) {
            trace.onNote(leg.strategyId(), leg.shard().shardId(), message);
        }
    }
}
