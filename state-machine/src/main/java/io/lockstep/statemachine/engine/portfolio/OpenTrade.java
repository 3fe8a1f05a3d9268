package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import org.jspecify.annotations.Nullable;

/** A leg's trade, from its first fill until the position is flat. Its state stays zero below the behaviour level. */
public final class OpenTrade {
    /** A tag is UTF-8 in little-endian words, padded with zeros. */
    public static final int TAG_WORDS = 8;

    private static final int SIDE = 0;
    private static final int ENTRY_NS = 1;
    private static final int EXIT_NS = 2;
    private static final int PAUSED_UNTIL_NS = 3;
    private static final int ACTIVATION_TICKS = 4;
    /** The take-profit that the rules have set. Any other level was set by the strategy or an operator, and is kept. */
    private static final int TARGET_TICKS = 5;

    private static final int DUE_NS = 6;
    private static final int HAS_REMAINDER = 7;
    private static final int TRIGGERED_EXIT = 8;
    private static final int TAG = 9;
    private static final int NEXT_TAG = TAG + TAG_WORDS;

    private final PortfolioLeg leg;
    private final long[] state;
    private final TradeHistory history;

    OpenTrade(PortfolioLeg leg, StateBlocks blocks, TradeHistory history) {
        this.history = history;
        this.leg = leg;
        state = blocks.declare("the trade on shard " + leg.shard().shardId(), NEXT_TAG + TAG_WORDS);
    }

    /** Empty below its behaviour level. */
    public TradeHistory history() {
        return history;
    }

    /** The sign of its position; 0 without a trade. */
    public int side() {
        return (int) state[SIDE];
    }

    /** 0 without a trade. */
    public long entryNs() {
        return state[ENTRY_NS];
    }

    /** When the last trade ended; 0 if none has. */
    public long exitNs() {
        return state[EXIT_NS];
    }

    /** The value for the open trade, or else for the last one. */
    public long tagWord(int index) {
        return state[TAG + index];
    }

    /** Also clears the later words. */
    void setNextTag(int index, long word) {
        for (int i = index; i < TAG_WORDS; i++) {
            state[NEXT_TAG + i] = i == index ? word : 0;
        }
    }

    /** The price from which the trailing stop works; 0 is any. */
    long activationTicks() {
        return state[ACTIVATION_TICKS];
    }

    void setActivationTicks(long ticks) {
        state[ACTIVATION_TICKS] = ticks;
    }

    /** The strategy's request replaces what was added to that exit. */
    void onExitRequested(ExitKind kind) {
        if (kind != ExitKind.STOP_LOSS) {
            state[kind == ExitKind.TRAILING_STOP ? ACTIVATION_TICKS : TARGET_TICKS] = 0;
        }
    }

    void pauseEntries(long durationNs) {
        pauseUntil(nowNs() + durationNs);
    }

    void pauseUntil(long timeNs) {
        state[PAUSED_UNTIL_NS] = timeNs;
    }

    /** 0 if entries are not paused. */
    long pausedUntilNs(long cooldownNs) {
        return isPaused(cooldownNs) ? Math.max(state[PAUSED_UNTIL_NS], exitNs() == 0 ? 0 : exitNs() + cooldownNs) : 0;
    }

    boolean isPaused(long cooldownNs) {
        return nowNs() < state[PAUSED_UNTIL_NS] || (exitNs() != 0 && nowNs() - exitNs() < cooldownNs);
    }

    /** Reduces what a pending reduction leaves, so that it never buys back. One with a limit may never fill, and is replaced. */
    void requestPartialExit(long ppm) {
        final Target target = leg.target();
        final long pending = target.kind() == Target.Kind.WEIGHT
                ? leg.portfolio().funds().lotsOfWeight(leg, target.value())
                : target.value();
        final long held = leg.lots();
        final long lots = target.isPending() && !TargetLimits.applies(leg)
                ? Math.clamp(pending, Math.min(0, held), Math.max(0, held))
                : held;
        if (lots != 0 && ppm != 0 && !target.isClosingOut()) {
            final long rest = OrderSizes.toStep(leg.shard(), lots - Money.multiplyDivide(lots, ppm, Money.PPM));
            // A remainder below the venue's minimum could have no stop.
            leg.requestTarget(Target.Kind.LOTS, OrderSizes.isTradable(leg.shard(), -rest) ? rest : 0);
        }
    }

    /** Unlike a target, it never opens a position: an exit may have ended the trade since the strategy saw it. */
    void requestResize(long lots) {
        final Target target = leg.target();
        final boolean isEnding = target.isClosingOut()
                || (target.isPending() && !TargetLimits.applies(leg) && Long.signum(target.value()) != leg.side());
        if (leg.side() != 0 && Long.signum(lots) != -leg.side() && !isEnding) {
            final long kept = OrderSizes.toStep(leg.shard(), lots);
            final boolean isRemainder =
                    Math.abs(kept) < Math.abs(leg.lots()) && !OrderSizes.isTradable(leg.shard(), -kept);
            leg.requestTarget(Target.Kind.LOTS, isRemainder ? 0 : kept);
        }
    }

    /** Applies to the target of the same callback. Without one, as after an operator's close, it has no effect. */
    void requestLimit(long ticks, long timeoutNs, boolean endsAtMarket) {
        if (leg.target().isNew(nowNs())) {
            leg.target().limit().set(ticks, nowNs() + timeoutNs, endsAtMarket);
            leg.portfolio().expect(nowNs() + timeoutNs);
        }
    }

    /** Whether a stop or a close left the position because it was below the venue's minimum. It is closed once the venue would accept that. */
    public boolean hasRemainder() {
        return state[HAS_REMAINDER] != 0;
    }

    public void setRemainder(boolean exists) {
        state[HAS_REMAINDER] = exists ? 1 : 0;
    }

    /** The exit that began the current close-out, or left the remainder; otherwise null. */
    @Nullable
    ExitKind triggeredExit() {
        return ExitKind.decode((int) state[TRIGGERED_EXIT]);
    }

    public void setTriggeredExit(@Nullable ExitKind kind) {
        state[TRIGGERED_EXIT] = leg.portfolio().rules().areAvailable() ? ExitKind.encode(kind) : 0;
    }

    /** Changes the position. */
    void book(long priceTicks, long units, long feeUnits) {
        final OwnPosition position = leg.position();
        final long realisedBefore = position.realisedUnits();
        final long sideBefore = state[SIDE];
        final boolean wasRecorded = record();
        position.book(priceTicks, units, feeUnits);
        if (wasRecorded) {
            history.addRealised(position.realisedUnits() - realisedBefore);
        }
        if (wasRecorded && units != 0) {
            history.addFill(nowNs(), units, leg.shard().instrument().valueUnits(priceTicks, units));
        }
        onPositionChanged();
        if (state[SIDE] != sideBefore && record()) {
            history.addRealised(-feeUnits);
        }
    }

    /** To be called after the fill has been booked. */
    public void onFill(SyntheticOrder order) {
        history.attribute(order, leg.target().firstIdOf(order), nowNs());
    }

    void onFunding(long amountUnits) {
        if (record()) {
            history.addFunding(amountUnits);
        }
    }

    /** Returns whether a trade is open and has a history. One from an earlier behaviour level gets it now. */
    private boolean record() {
        final boolean isRecorded = state[SIDE] != 0 && leg.portfolio().rules().canAdjustTrades();
        if (isRecorded && history.size() == 0) {
            history.begin(leg.position(), entryNs());
        }
        return isRecorded;
    }

    private void onPositionChanged() {
        final int side = leg.portfolio().rules().areAvailable() ? leg.side() : 0;
        if (side == state[SIDE]) {
            return;
        }
        if (state[SIDE] != 0) {
            state[EXIT_NS] = nowNs();
        }
        state[SIDE] = side;
        state[ENTRY_NS] = side == 0 ? 0 : nowNs();
        if (side != 0) {
            System.arraycopy(state, NEXT_TAG, state, TAG, TAG_WORDS);
            setNextTag(0, 0);
        }
        if (side != 0 && leg.portfolio().rules().canAdjustTrades()) {
            history.begin(leg.position(), nowNs());
        }
    }

    /** When the next profit target applies; 0 if none will. */
    long dueNs() {
        return state[DUE_NS];
    }

    void clearDue() {
        state[DUE_NS] = 0;
    }

    /** Makes a position from an earlier behaviour level a trade with a history, which its strategy needs to adjust it. */
    public void adoptPosition() {
        if (state[SIDE] == 0) {
            onPositionChanged();
        }
        record();
    }

    /** To be called after the exits have been updated. Returns whether it has changed the take-profit. */
    boolean review() {
        adoptPosition();
        if (state[NEXT_TAG] != 0 && !leg.holdsLimitOrders() && leg.firstLimitOrder() == null) {
            setNextTag(0, 0); // its entry was not made
        }
        clearDue();
        final TradeRules rules = leg.portfolio().rules();
        if (rules.isEmpty() && state[TARGET_TICKS] == 0) {
            return false;
        }
        final long level = leg.exits().level(ExitKind.TAKE_PROFIT);
        if (!ownsExits() || (level != 0 && level != state[TARGET_TICKS])) {
            state[TARGET_TICKS] = level == state[TARGET_TICKS] ? level : 0;
            return false;
        }
        final long ageNs = nowNs() - entryNs();
        if (rules.nextAgeNs(ageNs) != TradeRules.NO_TARGET) {
            state[DUE_NS] = entryNs() + rules.nextAgeNs(ageNs);
            leg.portfolio().expect(dueNs());
        }
        final long ticks = targetTicks(rules.returnPpm(ageNs));
        if (ticks == state[TARGET_TICKS]) {
            return false; // also if an operator has cancelled it
        }
        state[TARGET_TICKS] = ticks;
        leg.exits().request(ExitKind.TAKE_PROFIT, ticks);
        return true;
    }

    /** False while an exit closes the position, or it is reversed, because the exits then belong to the next one. */
    private boolean ownsExits() {
        // A price or another owner's trade can take an open trade below the venue's minimum.
        final boolean keepsTarget = leg.side() == 0 && leg.exits().orderId(ExitKind.TAKE_PROFIT) != SyntheticOrder.NONE;
        final int side = keepsTarget ? (int) state[SIDE] : leg.side();
        return side != 0
                && leg.target().closeOut() != Target.CloseOut.EXIT_TRIGGERED
                && Long.signum(leg.target().value()) != -side
                && leg.exits().side() != -side;
    }

    /** Rounded to the price step like the order's trigger; 0 if there is no target, or no price can reach it. */
    private long targetTicks(long returnPpm) {
        if (returnPpm == TradeRules.NO_TARGET) {
            return 0;
        }
        final Instrument instrument = leg.shard().instrument();
        final long entryTicks = instrument.ticksOf(
                Math.abs(leg.position().costUnits()), Math.abs(leg.position().units()));
        final long ticks = Money.multiplyDivide(entryTicks, Money.PPM + state[SIDE] * returnPpm, Money.PPM);
        final long step = instrument.priceStepTicks();
        if (ticks == Money.OVERFLOW || ticks < 0) {
            return 0;
        }
        return (state[SIDE] > 0 ? Math.max(1, Math.ceilDiv(ticks, step)) : ticks / step) * step;
    }

    private long nowNs() {
        return leg.portfolio().nowNs();
    }
}
