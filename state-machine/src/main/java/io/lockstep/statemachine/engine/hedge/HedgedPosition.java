package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Basis;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.time.Timers;

/** Two legs of one owner that must offset each other: see {@code ops/docs/trading/hedging.md}. Requests take effect after the callback. */
public final class HedgedPosition {
    static final int MAX_FAILURES = 3;

    /** How long the first leg has to restore the balance before the alert. */
    private static final long RESTORE_NS = 5_000_000_000L;

    private final Hedges all;
    private final int ownerId;
    private final HedgeLeg first;
    private final HedgeLeg second;
    private final Basis basis;
    final long[] settings = new long[HedgeSetting.values().length];

    long targetUnits;
    long sliceUnits;

    /** The first leg's position after the current slice. */
    long goalUnits;

    /** When the current slice began; 0 if there is none. */
    long sliceNs;

    long pricedNs;

    /** The end of the cooldown after a reduction. */
    long growAtNs;

    long failedNs;
    long failures;

    /** When the current imbalance began; 0 if there is none. */
    long imbalanceNs;

    /** How much earlier the venue made the fill that began it, as during an outage. Only the figures count this time. */
    long unseenNs;

    /** The same for a fill in the current input; 0 between inputs. */
    long fillAgeNs;

    long blockedNs;

    /** The second leg's price when the current hedge became due. */
    long referenceTicks;

    long unhedgedNs;
    long longestUnhedgedNs;
    long slippageUnits;
    long hedgedValueUnits;
    long timerId;
    boolean hedgesFills;
    boolean holdsSize;
    boolean isLeaving;
    boolean isNearLiquidation;

    /** A leg was reduced from outside, so only reductions may restore the balance. */
    boolean isFollowing;

    /** Following can leave a tolerated imbalance, which is not bought back until the first leg grows again. */
    boolean hasFollowed;

    boolean isSuspended;
    boolean isSecondBlocked;
    RejectReason obstacle = RejectReason.NONE;

    /** False between inputs. */
    boolean isDue;

    HedgedPosition(Hedges all, int ownerId, Shard firstShard, Shard secondShard) {
        this.all = all;
        this.ownerId = ownerId;
        first = new HedgeLeg(firstShard, secondShard, ownerId);
        second = new HedgeLeg(secondShard, firstShard, ownerId);
        basis = new Basis(ownerId, firstShard, secondShard);
        targetUnits = first.units();
        timerId = Timers.NONE;
        for (HedgeSetting setting : HedgeSetting.values()) {
            settings[setting.ordinal()] = setting.standard();
        }
    }

    /** The engine moves the first leg to this signed quantity. Ignored while it {@linkplain #isLeaving leaves} the position. */
    public void requestTarget(long lots) {
        final long units = first.unitsOf(lots);
        if (!isLeaving && (hedgesFills || lots != targetLots())) {
            if (Long.signum(first.units()) * units < Math.abs(first.units())
                    && Long.signum(targetUnits) * units < Math.abs(targetUnits)) {
                coolDown();
            }
            hedgesFills = false;
            retarget(units);
            markChanged();
        }
    }

    /** The owner trades the first leg with its own orders, and the engine hedges each fill. */
    public void requestFillHedging() {
        if (!hedgesFills) {
            hedgesFills = true;
            retarget(0);
            markChanged();
        }
    }

    /** While set, no slice adds to the position. */
    public void holdSize(boolean holds) {
        if (holds != holdsSize) {
            holdsSize = holds;
            markChanged();
        }
    }

    /** @throws IllegalArgumentException if the setting does not permit the value */
    public void set(HedgeSetting setting, long value) {
        if (!setting.permits(value)) {
            throw new IllegalArgumentException(
                    setting.parameterName() + " must be " + setting.range() + ", but is " + value);
        }
        if (get(setting) != value) {
            settings[setting.ordinal()] = value;
            markChanged();
        }
    }

    public long get(HedgeSetting setting) {
        return settings[setting.ordinal()];
    }

    public void markChanged() {
        all.add(this);
    }

    /** A portfolio's stops and its exit wait for the position, also while it has no order. */
    void wakeOwner() {
        wakeOwner(first);
        wakeOwner(second);
    }

    private void wakeOwner(HedgeLeg leg) {
        final PortfolioLeg owner = leg.shard().owners().find(ownerId);
        if (owner != null) {
            owner.markChanged();
        }
    }

    void retarget(long units) {
        if (Long.signum(units) != Long.signum(targetUnits)) {
            wakeOwner();
        }
        targetUnits = units;
        sliceUnits = 0;
        sliceNs = 0;
    }

    void coolDown() {
        growAtNs = all.nowNs() + get(HedgeSetting.COOLDOWN_NS);
    }

    public int ownerId() {
        return ownerId;
    }

    public HedgeLeg first() {
        return first;
    }

    public HedgeLeg second() {
        return second;
    }

    public Basis basis() {
        return basis;
    }

    /** Whether its last review found a leg within {@link HedgeSetting#LEAVE_AT_PPM} of its liquidation. */
    public boolean isNearLiquidation() {
        return isNearLiquidation;
    }

    HedgeLeg leg(Shard shard) {
        return shard == first.shard() ? first : second;
    }

    public long targetLots() {
        return targetUnits / first.unitsPerLot();
    }

    public boolean hedgesFills() {
        return hedgesFills;
    }

    /** The sum of both legs. A remainder that the first cannot close needs no hedge. */
    public long imbalanceUnits() {
        return (first.isFlat() ? 0 : first.units()) + second.units();
    }

    /** The smallest quantity that both legs can open. */
    long minUnits() {
        return Math.max(first.minUnits(), second.minUnits());
    }

    /** The largest imbalance that raises no alert. */
    public long toleratedUnits() {
        return Math.max(first.unitsOf(get(HedgeSetting.TOLERANCE_LOTS)), minUnits() - 1);
    }

    public boolean isImbalanced() {
        return imbalanceNs != 0;
    }

    /** The age of the current imbalance; 0 if there is none. */
    public long imbalanceAgeNs() {
        return isImbalanced() ? all.nowNs() - imbalanceNs : 0;
    }

    /** Whether the imbalance has outlasted its deadline. */
    public boolean isOverdue() {
        return imbalanceAgeNs() >= deadlineNs();
    }

    long deadlineNs() {
        return get(HedgeSetting.GIVE_UP_NS) + RESTORE_NS;
    }

    /** Whether failed hedges have stopped its slices until an operator resumes it. */
    public boolean isPaused() {
        return failures >= MAX_FAILURES;
    }

    /** Whether it sends no order until its strategy is started or exits. */
    public boolean isSuspended() {
        return isSuspended;
    }

    /** Whether an exit command, or the distance to a liquidation, closes both legs. */
    public boolean isLeaving() {
        return isLeaving;
    }

    /** Whether it holds nothing, and has no order but exits. */
    public boolean isFlat() {
        return first.isFlat() && second.isFlat() && isIdle();
    }

    boolean isIdle() {
        return first.isIdle() && second.isIdle();
    }

    /** Why its next order cannot be sent; NONE if none is due. */
    public RejectReason obstacle() {
        return obstacle;
    }

    /** The leg that has the {@link #obstacle}. */
    public HedgeLeg blockedLeg() {
        return isSecondBlocked ? second : first;
    }

    /** The total duration of its imbalances. */
    public long unhedgedNs() {
        return unhedgedNs + unseenNs + imbalanceAgeNs();
    }

    public long longestUnhedgedNs() {
        return Math.max(longestUnhedgedNs, unseenNs + imbalanceAgeNs());
    }

    /** The slippage of the second leg's hedges against its best price when each became due, in its settlement asset. */
    public long slippageUnits() {
        return slippageUnits;
    }

    /** The value of those hedges. */
    public long hedgedValueUnits() {
        return hedgedValueUnits;
    }

    /** Recent hedges that failed, so that the first leg had to restore the balance. */
    public long failures() {
        return failures;
    }
}
