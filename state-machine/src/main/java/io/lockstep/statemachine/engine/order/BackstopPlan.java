package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.InstrumentStatus;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import org.jspecify.annotations.Nullable;

/**
 * The backstops that a shard should have now: one for each owner with a stop. Together they never exceed the venue's net position, less
 * what other orders claim of it. The plan is derived from the position and the open orders, and is not part of the state.
 */
public abstract class BackstopPlan {
    /** One owner's wanted backstop. */
    public static final class Cover {
        public int ownerId;
        long distancePpm;
        public long lots;
        /** 0 if the stop has no price now: an existing backstop then stays, and none is placed. */
        public long stopTicks;

        /** Whether no backstop is placed for now. */
        public boolean isPaused;

        /** The placement from which the pause before a replacement counts. */
        public long placedNs;

        /** Whether it waits for the pause after the shard's failures. */
        public boolean backsOff = true;
    }

    protected final RiskScopes scopes;
    protected final Slots<SyntheticOrder> ofShard = new Slots<>();
    protected final Slots<Cover> covers = new Slots<>();
    protected int orderCount;
    protected int coverCount;
    protected Side side = Side.SELL;
    protected long netLots;
    protected boolean hasOneHolder;
    protected boolean isGuarded;
    protected boolean isClosing;

    protected BackstopPlan(RiskScopes scopes) {
        this.scopes = scopes;
    }

    protected abstract void compute(Shard shard);

    /** The quantity that an order cannot share with a backstop. */
    protected abstract long claimedLots(SyntheticOrder order);

    /** Whether the shard must be reviewed in a second, even if nothing changes. */
    protected abstract boolean needsTimer(Shard shard);

    protected void addCover(Shard shard, int ownerId) {
        final long distancePpm = scopes.backstopPpm(shard, ownerId);
        if (distancePpm > 0 && find(ownerId) == null) {
            if (coverCount == covers.end()) {
                covers.add(new Cover());
            }
            final Cover cover = covers.get(coverCount++);
            cover.ownerId = ownerId;
            cover.distancePpm = distancePpm;
            cover.placedNs = shard.backstops().placedNs;
        }
    }

    protected static long maxLots(Instrument instrument) {
        final long marketMax = instrument.filters().marketMaxLots();
        return marketMax > 0 ? Math.min(marketMax, instrument.maxQuantityLots()) : instrument.maxQuantityLots();
    }

    /**
     * Follows the nearest stop that covers everything, or else the farthest, so that the backstop never triggers before a stop. An unowned
     * position may have had several backstops, so it follows its nearest stop.
     */
    protected void followStops(Shard shard, Cover cover, @Nullable PortfolioLeg leg, long availableLots) {
        final boolean isUnowned = leg == null && shard.owners().unowned().exists();
        long wholeTicks = 0;
        long farthestTicks = 0;
        long lots = 0;
        boolean isExiting = false;
        for (int i = 0; i < orderCount; i++) {
            final SyntheticOrder order = ofShard.get(i);
            final long ticks = order.terms.triggerTicks;
            if (isStopOf(order, cover.ownerId, side)) {
                final long leavesLots = order.leavesLots() - order.purpose().extraLots() - claimedLots(order);
                lots += Math.clamp(leavesLots, 0, availableLots - lots);
                farthestTicks = farthestTicks == 0 || side.sign() * (ticks - farthestTicks) > 0 ? ticks : farthestTicks;
                if ((leavesLots >= availableLots || (isUnowned && leavesLots > 0))
                        && (wholeTicks == 0 || side.sign() * (ticks - wholeTicks) < 0)) {
                    wholeTicks = ticks;
                }
            } else if (order.ownerId() == cover.ownerId && order.terms.side == side && order.triggered && !order.held) {
                isExiting |= order.terms.type.isAtMarket()
                        && order.leavesLots() - order.purpose().extraLots() >= availableLots;
            }
        }
        final boolean isDeclared = leg != null && leg.reliesOnStop();
        cover.lots = isDeclared || (isExiting && lots == 0) ? availableLots : lots;
        cover.stopTicks = wholeTicks == 0 ? farthestTicks : wholeTicks;
        if (leg != null && isDeclared && cover.stopTicks == 0) {
            cover.stopTicks = leg.target().isClosingOut()
                    ? leg.exits().lastStop().ticks(-side.sign())
                    : leg.exits().level(ExitKind.STOP_LOSS);
        }
    }

    public static boolean isStopOf(SyntheticOrder order, int ownerId, Side side) {
        return order.isStop()
                && order.ownerId() == ownerId
                && order.terms.side == side
                && order.terms.triggerTicks > 0
                && !order.held
                && order.goal != SyntheticOrder.Goal.CANCEL;
    }

    protected long claimedLots(int ownerId) {
        long lots = 0;
        for (int i = 0; i < orderCount; i++) {
            lots += ofShard.get(i).ownerId() == ownerId ? claimedLots(ofShard.get(i)) : 0;
        }
        return lots;
    }

    /** Whether a backstop covers what an order claims, or is too large and could sell what an entry buys. */
    boolean blocks(SyntheticOrder order) {
        for (SyntheticOrder backstop = order.shard().backstops().first(); backstop != null; backstop = backstop.next) {
            final boolean conflicts = backstop.terms.side == order.terms.side
                    ? competes(order, backstop)
                    : (netLots == 0 || order.terms.side != side) && !mayOverlap(order.shard(), wantedLots(backstop));
            if (conflicts && openLots(backstop) > wantedLots(backstop)) {
                return true;
            }
        }
        return false;
    }

    /** Whether an order and a backstop of its side could close the same quantity. */
    protected boolean competes(SyntheticOrder order, SyntheticOrder backstop) {
        return claimedLots(order) > 0;
    }

    /** The open quantity of this backstop and its predecessor or successor. */
    private static long openLots(SyntheticOrder backstop) {
        long lots = 0;
        for (SyntheticOrder each = backstop.shard().backstops().first(); each != null; each = each.next) {
            lots += each.ownerId() == backstop.ownerId() && each.terms.side == backstop.terms.side
                    ? each.leavesLots()
                    : 0;
        }
        return lots;
    }

    long wantedLots(SyntheticOrder backstop) {
        final Cover cover = find(backstop.ownerId());
        return cover == null || backstop.terms.side != side ? 0 : cover.lots;
    }

    /** Whether the venue's reduce-only rule makes a second, or too large, backstop harmless. */
    boolean mayOverlap(Shard shard, long wantedLots) {
        return hasOneHolder
                && wantedLots > 0
                && wantedLots == netLots
                && !shard.instrument().kind().isSpot();
    }

    /** Whether the position is about to shrink, so that a new backstop would be out of date at once. */
    boolean isClosing() {
        return isClosing;
    }

    /** Rounded away from the stop; 0 if there is no such price. */
    public long triggerTicks(Shard shard, Cover cover) {
        return cover.stopTicks == 0 ? 0 : triggerTicks(shard, side, cover.stopTicks, cover.distancePpm);
    }

    public static long triggerTicks(Shard shard, Side side, long stopTicks, long distancePpm) {
        final long step = shard.instrument().priceStepTicks();
        final long ticks =
                stopTicks + side.sign() * Math.max(1, Money.multiplyDivide(stopTicks, distancePpm, Money.PPM));
        return Math.max(0, (side == Side.SELL ? ticks / step : Math.ceilDiv(ticks, step)) * step);
    }

    /** The inverse of {@link #triggerTicks}: the farthest stop whose backstop is not beyond this trigger. Without a distance, the trigger. */
    static long stopTicks(Shard shard, Side side, long triggerTicks, long distancePpm) {
        if (distancePpm <= 0 || distancePpm >= Money.PPM) {
            return triggerTicks;
        }
        final long step = shard.instrument().priceStepTicks();
        final long estimate =
                Money.multiplyDivide(triggerTicks, Money.PPM, Money.PPM + side.sign() * distancePpm) / step;
        for (int offset = 1; offset >= -1; offset--) {
            final long ticks = (estimate + (long) side.sign() * offset) * step;
            if (ticks > 0 && side.sign() * (triggerTicks(shard, side, ticks, distancePpm) - triggerTicks) <= 0) {
                return ticks;
            }
        }
        return triggerTicks;
    }

    protected @Nullable Cover find(int ownerId) {
        for (int i = 0; i < coverCount; i++) {
            if (covers.get(i).ownerId == ownerId) {
                return covers.get(i);
            }
        }
        return null;
    }

    Side side() {
        return side;
    }

    int coverCount() {
        return coverCount;
    }

    Cover cover(int index) {
        return covers.get(index);
    }

    int orderCount() {
        return orderCount;
    }

    /** One of the shard's ordinary open orders. */
    SyntheticOrder order(int index) {
        return ofShard.get(index);
    }

    /** Venues reject a stop whose price has passed; the engine's own stop is then due. */
    protected static boolean isPlaceable(Shard shard, Side side, long lots, long ticks) {
        final long quoteTicks = TriggerList.price(shard.book(), TriggerBy.QUOTE, side);
        return lots > 0
                && ticks > 0
                && (quoteTicks <= 0 || side.sign() * (ticks - quoteTicks) > 0)
                && shard.account().isLeased()
                && shard.instrument().status() == InstrumentStatus.TRADING
                && !Protection.isBelowMinimum(shard, -side.sign() * lots, ticks);
    }
}
