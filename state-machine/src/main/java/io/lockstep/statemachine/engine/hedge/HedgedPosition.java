package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.Phase.Urgency;
import io.lockstep.statemachine.engine.market.Basis;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.portfolio.NextExits;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.time.Timers;
import org.jspecify.annotations.Nullable;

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

    Phase phase = Phase.NONE;
    Urgency urgency = Urgency.TARGET;

    /** The sign of the first leg in the current trade; 0 between trades. */
    int side;

    /** When the operator last assigned a leg; 0 after any later fill. */
    long assignedNs;

    /** Whether its legs have not been balanced since it adopted them. */
    boolean isAdopting;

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

    /** Only at behaviour level 10, in place of the urgency. */
    boolean isLeaving;

    boolean isNearLiquidation;

    /** A leg was reduced from outside, so only reductions may restore the balance. */
    boolean mustReduce;

    /** Following can leave a tolerated imbalance, which is not bought back until the first leg grows again. */
    boolean hasFollowed;

    boolean isSuspended;
    boolean isSecondBlocked;
    RejectReason obstacle = RejectReason.NONE;

    /** False between inputs. */
    boolean isDue;

    /** The list of all positions, in no particular order. */
    @Nullable
    HedgedPosition next;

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

    void beginPhases() {
        side = first.isFlat() ? 0 : Long.signum(first.units());
        phase = Phase.after(this);
        growAtNs = Math.min(growAtNs, all.nowNs() + get(HedgeSetting.COOLDOWN_NS));
    }

    /** False at behaviour level 10. */
    public boolean hasPhase() {
        return phase != Phase.NONE;
    }

    public Phase phase() {
        return phase;
    }

    /** Ends the trade, or raises the urgency of its end. A target on the other side stays, as the next trade. */
    public void end(Urgency newUrgency) {
        if (hasPhase() && newUrgency.compareTo(urgency) > 0) {
            urgency = newUrgency;
            retarget(hasNextTarget() ? targetUnits : 0);
            if (newUrgency == Urgency.URGENT) {
                // It does not wait for the retry or cooldown of an earlier failure.
                first.retryAtNs = 0;
                failedNs = failedNs == 0 ? 0 : Math.min(failedNs, all.nowNs() - get(HedgeSetting.COOLDOWN_NS));
            }
            markChanged();
        }
    }

    /** Ends the trade because this leg is being closed alone, or has been. */
    public void endAt(Shard shard) {
        if (hasPhase() && !leg(shard).closesAlone) {
            leg(shard).closesAlone = true;
            mustReduce = true;
            end(Urgency.AT_ONCE);
            markChanged();
        }
    }

    /** A closed trade stays closed, so a close also drops the target of a reversal. */
    public void dropNextTrade() {
        if (hasNextTarget()) {
            retarget(0);
            markChanged();
        }
    }

    private boolean hasNextTarget() {
        return side * Long.signum(targetUnits) < 0;
    }

    /** Whether the exits that the owner sets now belong to its next trade. */
    public boolean awaitsNextTrade() {
        return hasNextTarget() || (hedgesFills && side != 0 && first.isFlat());
    }

    /** The storage of {@link NextExits} for a leg. */
    public long[] nextExits(Shard shard) {
        return leg(shard).nextExits;
    }

    /** The sign of a leg in the current trade, even while that leg is flat; 0 between trades. */
    public int side(Shard shard) {
        return shard == first.shard() ? side : -side;
    }

    /** Whether exits on this side of a leg belong to the trade, or to the one that its target will open. */
    public boolean isClosedBy(Shard shard, Side exitSide) {
        final int closedSide = shard == first.shard() ? -exitSide.sign() : exitSide.sign();
        return hasPhase() && (closedSide == side || closedSide == Long.signum(targetUnits));
    }

    /** The operator may be about to assign the other leg too, so no order restores the balance for {@code giveUpNs}. */
    public void onAssigned() {
        assignedNs = hasPhase() ? all.nowNs() : 0;
    }

    /** No slice has checked the leverage for an adopted leg, and a venue cannot change the margin mode after the hedge. */
    public boolean mayAwaitLeverage() {
        return isAdopting && imbalanceAgeNs() < get(HedgeSetting.GIVE_UP_NS);
    }

    /** The engine moves the first leg to this signed quantity. While it {@linkplain #isLeaving leaves} a trade, only the other side counts. */
    public void requestTarget(long wantedLots) {
        final long lots = urgency == Urgency.TARGET || side * Long.signum(wantedLots) < 0 ? wantedLots : 0;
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
            if (hasNextTarget() || side == 0) { // a trade that is called off before it begins loses its exits
                first.clearNextExits();
                second.clearNextExits();
            }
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
            if (setting == HedgeSetting.COOLDOWN_NS && growAtNs > all.nowNs() && hasPhase()) {
                growAtNs += value - get(setting); // settings are chained to the request that has begun the cooldown
            }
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

    private static void wakeOwner(HedgeLeg leg) {
        final PortfolioLeg owner = leg.portfolioLeg();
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

    /** Rule 5: the target falls to what is left of the first leg. */
    void follow() {
        final long heldUnits = first.isFlat() ? 0 : first.units();
        retarget(
                hasNextTarget()
                        ? targetUnits
                        : Math.clamp(targetUnits, Math.min(0, heldUnits), Math.max(0, heldUnits)));
        coolDown();
        hasFollowed = true;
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

    HedgeLeg partner(HedgeLeg leg) {
        return leg == first ? second : first;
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

    /** How much longer a cooldown delays its next slice, or its owner's orders; 0 if nothing waits for one. Only reports use it. */
    public long cooldownLeftNs() {
        final long heldUnits = first.isFlat() ? 0 : first.units();
        final boolean isAway = Math.abs(targetUnits - heldUnits) >= minUnits();
        final boolean addsToHeld = Long.signum(heldUnits) != -Long.signum(targetUnits - heldUnits);
        final boolean grows = !isLeaving() && (hedgesFills || (isAway && addsToHeld));
        final boolean moves = grows || (heldUnits != 0 && (isAway || targetUnits == 0 || isLeaving()));
        if (!moves || (isUrgent() ? isNearLiquidation : isPaused())) {
            return 0;
        }
        final long afterFailureNs = failedNs == 0 ? 0 : failedNs + get(HedgeSetting.COOLDOWN_NS);
        return Math.max(0, Math.max(afterFailureNs, grows ? growAtNs : 0) - all.nowNs());
    }

    /** Whether it sends no order until its strategy is started or exits. */
    public boolean isSuspended() {
        return isSuspended;
    }

    /** Whether the engine closes both legs, whatever the target. */
    public boolean isLeaving() {
        return isLeaving || urgency != Urgency.TARGET;
    }

    /** Whether it closes them without intervals and maker orders, even if it is paused. */
    public boolean isUrgent() {
        return urgency.compareTo(Urgency.URGENT) >= 0;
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
