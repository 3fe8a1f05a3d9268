package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.UnresolvedHedges;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Flattening;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;

/**
 * Looks once a second at what each limited scope has lost, since midnight UTC and since its highest profit, and halts it
 * where that is too much. Where a price is missing the last one counts, so that the losses of others do not go unnoticed.
 * While the legs of a hedged position disagree, a loss or a peak counts only if it holds both at their own prices and at their basis.
 * A peak must also hold if the unresolved hedge orders have filled. A loss and a day's start do not wait for them.
 */
public final class LossReview {
    private static final long PERIOD_NS = 1_000_000_000L;
    private static final long DAY_NS = 86_400_000_000_000L;
    private static final Scope[] KINDS = Scope.values();

    /** Long enough to confirm a basis, which takes up to 4 s, or to replace a leg's price after 5 s of silence. */
    private static final int DAY_START_REVIEWS = 7;

    private final EngineClock clock;
    private final Timers timers;
    private final RiskScopes scopes;
    private final Portfolio portfolio;
    private final UnresolvedHedges unresolved;
    private final Supervision supervision;
    private final Flattening flattening;
    private final Levels levels;

    public LossReview(
            EngineClock clock,
            Timers timers,
            RiskScopes scopes,
            Portfolio portfolio,
            UnresolvedHedges unresolved,
            Supervision supervision,
            Flattening flattening,
            Levels levels) {
        this.flattening = flattening;
        this.clock = clock;
        this.timers = timers;
        this.scopes = scopes;
        this.portfolio = portfolio;
        this.unresolved = unresolved;
        this.supervision = supervision;
        this.levels = levels;
    }

    /** A limit on losses was set where there may have been none: there must be a review. */
    public void ensureRunning() {
        if (!timers.isRunning(TimerKind.RISK_REVIEW)) {
            timers.schedule(clock.nowNs() + PERIOD_NS, TimerKind.RISK_REVIEW, 0);
        }
    }

    /** Whether a limit needs the review: a budget includes a limit on losses. */
    public static boolean isReviewed(RiskLimit limit) {
        return limit == RiskLimit.DAILY_LOSS_UNITS
                || limit == RiskLimit.DRAWDOWN_UNITS
                || limit == RiskLimit.BUDGET_LIFETIME_NS;
    }

    /** Raises the behaviour level. */
    @FunctionalInterface
    public interface LevelChange {
        RejectReason apply();
    }

    /** Runs a change of how the strategies' PnL is measured, and moves their baselines with it, so that it is neither a gain nor a loss. */
    public RejectReason keepingLosses(LevelChange change) {
        final Slots<RiskScope> all = scopes.all();
        final long[] before = new long[all.end()];
        for (int i = 0; i < before.length; i++) {
            before[i] = hasBaseline(all.get(i)) ? portfolio.profitUnits(all.get(i), true) : 0;
        }
        final RejectReason reason = change.apply();
        for (int i = 0; i < before.length && levels.has(Behaviour.OWNED_MONEY); i++) {
            final RiskScope scope = all.get(i);
            final long shift = hasBaseline(scope) ? Money.sum(portfolio.profitUnits(scope, true), -before[i]) : 0;
            if (shift == Money.OVERFLOW) {
                scope.restoreProfit(RiskScope.NO_DAY, 0, 0);
            } else {
                scope.restoreProfit(scope.day(), scope.dayStartUnits() + shift, scope.peakUnits() + shift);
            }
        }
        return reason;
    }

    private static boolean hasBaseline(RiskScope scope) {
        return scope.kind() == Scope.STRATEGY && scope.day() != RiskScope.NO_DAY;
    }

    /** The timer. */
    public void onTimer() {
        ensureRunning();
        for (Scope kind : KINDS) {
            for (int id = 0; id < scopes.end(kind); id++) {
                final RiskScope scope = scopes.find(kind, id);
                if (scope != null) {
                    review(scope);
                }
            }
        }
        review(scopes.get(Scope.STRATEGY, SyntheticOrder.NO_STRATEGY));
    }

    private void review(RiskScope scope) {
        final RiskLimits limits = scope.limits();
        final boolean isLimited = limits.has(RiskLimit.DAILY_LOSS_UNITS)
                || limits.has(RiskLimit.DRAWDOWN_UNITS)
                || limits.has(RiskLimit.BUDGET_LIFETIME_NS);
        if (!isLimited && scope.dayStartReviews() == 0) {
            return;
        }
        final long atOwnPrices = portfolio.profitUnits(scope, levels.has(Behaviour.LOSSES_AT_LAST_PRICES));
        final long atBasis = Money.sum(atOwnPrices, portfolio.basisCorrectionUnits(scope));
        final long lossIfFilled = unresolved.lossUnits(scope);
        final long lowestIfFilled = Money.sum(atBasis, -lossIfFilled);
        if (lowestIfFilled == Money.OVERFLOW) {
            return;
        }
        final long profit = Math.max(atOwnPrices, atBasis);
        final long lowerProfit = Math.min(atOwnPrices, atBasis);
        if (!isLimited) {
            // If the remaining reviews waited for the next limit, a gain made hours later would raise the day's start.
            scope.restoreProfit(scope.day(), updateDayStart(scope, atOwnPrices, atBasis), scope.peakUnits());
            return;
        }
        final long today = clock.nowNs() / DAY_NS;
        final long certainProfit = Math.min(atOwnPrices, lowestIfFilled);
        final long confirmedPeak = unresolved.reviewPeak(scope, lowerProfit, lossIfFilled);
        final boolean isFirst = scope.day() == RiskScope.NO_DAY;
        final long dayStart = today == scope.day()
                ? updateDayStart(scope, atOwnPrices, atBasis)
                : startDay(scope, atOwnPrices, atBasis);
        final long peak = isFirst ? certainProfit : Math.max(Math.max(certainProfit, confirmedPeak), scope.peakUnits());
        scope.restoreProfit(today, dayStart, peak);
        if (limits.has(RiskLimit.BUDGET_LIFETIME_NS)) {
            scopes.budget().setLossUnits(dayStart - profit);
        }
        final boolean exceedsDay = exceeds(limits, RiskLimit.DAILY_LOSS_UNITS, dayStart, profit);
        if (exceedsDay) {
            supervision.haltForDailyLoss(scope, (today + 1) * DAY_NS);
        }
        if (exceeds(limits, RiskLimit.DRAWDOWN_UNITS, peak, profit)) {
            supervision.halt(scope, StateCause.DRAWDOWN);
        } else if (!exceedsDay && scope.cause() != StateCause.DAILY_LOSS && scope.cause() != StateCause.DRAWDOWN) {
            return;
        }
        if (limits.of(RiskLimit.CLOSE_ON_LOSS) == 1) {
            flattening.close(scope);
        }
    }

    /** A day starts from the lower value, so that a disagreement of hedged legs is no loss. */
    private long startDay(RiskScope scope, long atOwnPrices, long atBasis) {
        unresolved.onDayStart(scope);
        scope.setDayStartGap(atBasis - atOwnPrices, DAY_START_REVIEWS);
        return Math.min(atOwnPrices, atBasis);
    }

    /**
     * The start follows a higher value that proves right, because the difference would hide a loss all day. Own prices
     * prove right only when the basis follows them, so a gain after the legs have agreed again is a gain of the new day.
     */
    private static long updateDayStart(RiskScope scope, long atOwnPrices, long atBasis) {
        final long gap = scope.dayStartGapUnits();
        final long highest = scope.dayStartUnits() + Math.abs(gap);
        final long dayStart = Math.max(scope.dayStartUnits(), Math.min(Math.min(atOwnPrices, atBasis), highest));
        final long rest = highest - dayStart;
        scope.setDayStartGap(
                gap < 0 ? -Math.min(rest, Math.abs(atOwnPrices - atBasis)) : rest, scope.dayStartReviews() - 1);
        return dayStart;
    }

    private static boolean exceeds(RiskLimits limits, RiskLimit limit, long from, long profit) {
        return limits.has(limit) && from - profit > limits.of(limit);
    }
}
