package io.lockstep.statemachine.engine.bot;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.PortfolioHedges;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.Target;
import io.lockstep.statemachine.engine.strategy.StrategyContext;

/** Executes a live bot's decision, without the signals that have become stale. */
final class DecisionExecutor {

    private final BotStrategy bot;
    private final StagedDecision decision;
    private final IntentExecutor intents;
    private final StrategyContext context;
    /** For each intent of the current decision. */
    private final boolean[] isDropped = new boolean[DecisionPart.MAX_INTENTS];

    private final boolean[] isProtecting = new boolean[DecisionPart.MAX_INTENTS];

    DecisionExecutor(BotStrategy bot, StagedDecision decision, IntentExecutor intents, StrategyContext context) {
        this.bot = bot;
        this.decision = decision;
        this.intents = intents;
        this.context = context;
    }

    /** @throws IllegalArgumentException if an intent is invalid; none has been executed then */
    void validate() {
        for (int i = 0; i < decision.size(); i++) {
            if (decision.kind(i).hedges()) {
                secondLeg(i);
            }
            if (decision.kind(i) != IntentKind.CANCEL) {
                IntentExecutor.validate(
                        decision.kind(i),
                        bot.leg(decision.shardId(i)),
                        decision.value(i),
                        decision.priceTicks(i),
                        decision.key(i));
            }
        }
    }

    /**
     * Of a stale decision, only cancels, exits, reductions and fill hedging are executed, because they protect. An exit is dropped with the
     * signal that it belongs to, unless it {@link #addsProtection}.
     *
     * @return whether a stale signal was dropped
     */
    boolean execute(boolean isStale) {
        for (int i = 0; i < decision.size(); i++) {
            isDropped[i] = isStale && decision.kind(i).trades() && !isReduction(i) && !repricesNewTarget(i);
        }
        for (int i = 0; i < decision.size(); i++) {
            isProtecting[i] = isStale && addsProtection(i);
        }
        boolean hasDropped = false;
        for (int i = 0; i < decision.size(); i++) {
            final IntentKind kind = decision.kind(i);
            if (kind == IntentKind.CANCEL) {
                intents.cancel(decision.key(i));
                continue;
            }
            final PortfolioLeg leg = bot.leg(decision.shardId(i));
            if (isDropped[i]) {
                hasDropped = true;
                drop(i, leg);
            } else if (repricesNewTarget(i)) {
                if (!dropsSignalOn(decision.shardId(i))) {
                    execute(i, leg);
                }
            } else if (!isStale
                    || kind == IntentKind.CANCEL_ALL
                    || kind == IntentKind.HEDGE_FILLS
                    || (kind == IntentKind.HEDGE_SETTING && hedgesFills(leg))
                    || kind.trades()
                    || isProtecting[i]
                    || (kind.managesTrades() && !kind.request().followsSignal())
                    || !dropsSignalOn(decision.shardId(i))) {
                execute(i, leg);
            }
        }
        return hasDropped;
    }

    /** The closing half of a reversal is still executed. */
    private void drop(int intent, PortfolioLeg leg) {
        final IntentKind kind = decision.kind(intent);
        final long value = decision.value(intent);
        if (isLateTarget(intent) && kind != IntentKind.RESIZE && Long.signum(value) * leg.lots() < 0) {
            leg.requestTarget(Target.Kind.LOTS, 0);
        } else if (kind.hedges() && PortfolioHedges.isReversal(leg, secondLeg(intent), value)) {
            intents.execute(kind, leg, 0, 0, decision.key(intent));
        }
        bot.reject(
                leg,
                kind.hedges() ? 0 : decision.key(intent),
                "STALE_SIGNAL",
                "signal not traded: it is older than maxSignalAgeNs");
    }

    private PortfolioLeg secondLeg(int intent) {
        return intents.secondLeg(bot.leg(decision.shardId(intent)), decision.key(intent));
    }

    private static boolean hedgesFills(PortfolioLeg leg) {
        final HedgedPosition position = leg.hedge();
        return position != null && position.hedgesFills();
    }

    /** The sign that an intent gives either leg of a hedged position; 0 for other intents and shards. */
    private int hedgedSide(int intent, int shardId) {
        final int side = decision.kind(intent) == IntentKind.HEDGE_TARGET ? Long.signum(decision.value(intent)) : 0;
        return decision.shardId(intent) == shardId ? side : decision.key(intent) == shardId ? -side : 0;
    }

    /** Such an intent is a part of its target, and no signal of its own. */
    private boolean repricesNewTarget(int intent) {
        for (int i = 0; i < intent && decision.kind(intent) == IntentKind.REPRICE; i++) {
            if (decision.kind(i).isTarget() && decision.shardId(i) == decision.shardId(intent)) {
                return true;
            }
        }
        return false;
    }

    private boolean isLateTarget(int intent) {
        return decision.kind(intent).isTarget() && context.has(Behaviour.LATE_REDUCTIONS);
    }

    /** Whether a target lies between zero and the position, also after an earlier target has been reached. */
    private boolean isReduction(int intent) {
        if (decision.kind(intent).hedges()) {
            return PortfolioHedges.isReduction(
                    bot.leg(decision.shardId(intent)), secondLeg(intent), decision.value(intent));
        } else if (!isLateTarget(intent)) {
            return false;
        }
        final PortfolioLeg leg = bot.leg(decision.shardId(intent));
        final long value = decision.value(intent);
        final long lots = decision.kind(intent) != IntentKind.TARGET_WEIGHT
                ? value
                : bot.portfolio().funds().lotsOfWeight(leg, value);
        final long plannedLots = switch (leg.target().kind()) {
            case NONE -> leg.isInvested() ? leg.lots() : 0;
            case WEIGHT -> 0;
            case LOTS, WEIGHTED_LOTS, KEPT_LOTS -> leg.target().value();
        };
        return value == 0 || (isTowardZero(lots, leg.lots()) && isTowardZero(lots, plannedLots));
    }

    private static boolean isTowardZero(long lots, long fromLots) {
        return lots >= Math.min(0, fromLots) && lots <= Math.max(0, fromLots);
    }

    /** Whether an intent gives the position that is held or being entered its first stop of that kind, or a nearer fixed stop. */
    private boolean addsProtection(int intent) {
        final IntentKind kind = decision.kind(intent);
        final boolean trails = kind == IntentKind.TRAILING_STOP || kind == IntentKind.TRAILING_ACTIVATION;
        if ((kind != IntentKind.STOP_LOSS && !trails) || !context.has(Behaviour.LATE_STOPS)) {
            return false;
        }
        final PortfolioLeg leg = bot.leg(decision.shardId(intent));
        final int side = leg.side() == 0 ? leg.targetSide() : leg.side();
        final long value = decision.value(intent);
        if (side == 0 || value == 0 || leg.target().isClosingOut() || isReversed(leg, side)) {
            return false;
        }
        final long level = leg.exits().level(trails ? ExitKind.TRAILING_STOP : ExitKind.STOP_LOSS);
        return level == 0 || (!trails && side * (value - level) > 0);
    }

    /** Whether the pending target or one of this decision is on the other side, so that the exits belong to that position. */
    private boolean isReversed(PortfolioLeg leg, int side) {
        final HedgedPosition hedge = leg.hedge();
        boolean isReversed = leg.targetSide() == -side || (hedge != null && hedge.awaitsNextTrade());
        for (int i = 0; i < decision.size(); i++) {
            isReversed |= hedgedSide(i, leg.shard().shardId()) == -side;
            isReversed |= decision.kind(i).isTarget()
                    && decision.shardId(i) == leg.shard().shardId()
                    && Long.signum(decision.value(i)) == -side;
        }
        return isReversed;
    }

    private boolean dropsSignalOn(int shardId) {
        for (int i = 0; i < decision.size(); i++) {
            if (isDropped[i] && (decision.shardId(i) == shardId || hedgedSide(i, shardId) != 0)) {
                return true;
            }
        }
        return false;
    }

    private void execute(int intent, PortfolioLeg leg) {
        intents.execute(
                decision.kind(intent), leg, decision.value(intent), decision.priceTicks(intent), decision.key(intent));
    }
}
