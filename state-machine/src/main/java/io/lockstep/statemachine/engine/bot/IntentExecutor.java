package io.lockstep.statemachine.engine.bot;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.Target;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyContext;

/** Turns the intents of a decision into the targets, exits and limit orders of the bot's portfolio. */
final class IntentExecutor {
    private static final long MAX_TICKS = 1_000_000_000_000_000_000L;
    private static final long MAX_UNITS = 9 * MAX_TICKS;
    private static final long MAX_WEIGHT_PPB = 100_000_000_000L;
    private static final long MAX_TRAIL_PPM = 500_000;

    private final BotStrategy bot;
    private final StagedDecision decision;
    private final OrderKeys keys;
    private final StrategyContext context;
    /** For each intent of the current decision. */
    private final boolean[] isDropped = new boolean[DecisionPart.MAX_INTENTS];

    private final boolean[] isProtecting = new boolean[DecisionPart.MAX_INTENTS];

    IntentExecutor(BotStrategy bot, StagedDecision decision, OrderKeys keys, StrategyContext context) {
        this.bot = bot;
        this.decision = decision;
        this.keys = keys;
        this.context = context;
    }

    /** @throws IllegalArgumentException if an intent is invalid; none has been executed then */
    void validate() {
        for (int i = 0; i < decision.size(); i++) {
            if (decision.kind(i) != IntentKind.CANCEL && !isValid(i, bot.leg(decision.shardId(i)))) {
                throw new IllegalArgumentException("the bot's " + decision.kind(i) + " on shard " + decision.shardId(i)
                        + " is out of range: value " + decision.value(i) + ", price " + decision.priceTicks(i)
                        + ", key "
                        + decision.key(i));
            }
        }
    }

    private boolean isValid(int intent, PortfolioLeg leg) {
        final Instrument instrument = leg.shard().instrument();
        final long maxLots = MAX_UNITS / instrument.unitsPerLot();
        final long minSign = instrument.kind().isSpot() ? 0 : -1;
        final long value = decision.value(intent);
        return switch (decision.kind(intent)) {
            case TARGET_LOTS, RESIZE -> isWithin(value, minSign * maxLots, maxLots);
            case TARGET_WEIGHT -> isWithin(value, minSign * MAX_WEIGHT_PPB, MAX_WEIGHT_PPB);
            case STOP_LOSS, TAKE_PROFIT -> isWithin(value, 0, MAX_TICKS);
            case TRAILING_STOP -> isWithin(value, 0, MAX_TRAIL_PPM);
            case BUY_LIMIT, SELL_LIMIT ->
                isWithin(value, 0, maxLots)
                        && isWithin(decision.priceTicks(intent), 0, MAX_TICKS)
                        && decision.key(intent) > 0;
            case CANCEL, CANCEL_ALL -> true;
            default -> decision.kind(intent).request().accepts(value, decision.key(intent));
        };
    }

    private static boolean isWithin(long value, long min, long max) {
        return value >= min && value <= max;
    }

    /**
     * Of a stale decision, only cancels, exits and reductions are executed, because they protect. An exit is dropped with the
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
                cancel(decision.key(i));
                continue;
            }
            final PortfolioLeg leg = bot.leg(decision.shardId(i));
            if (isDropped[i]) {
                if (isLateTarget(i) && kind != IntentKind.RESIZE && Long.signum(decision.value(i)) * leg.lots() < 0) {
                    leg.requestTarget(Target.Kind.LOTS, 0); // the closing half of a reversal
                }
                hasDropped = true;
                bot.reject(leg, decision.key(i), "STALE_SIGNAL", "signal not traded: it is older than maxSignalAgeNs");
            } else if (repricesNewTarget(i)) {
                if (!dropsSignalOn(decision.shardId(i))) {
                    execute(i, leg);
                }
            } else if (!isStale
                    || kind == IntentKind.CANCEL_ALL
                    || kind.trades()
                    || isProtecting[i]
                    || (kind.managesTrades() && !kind.request().followsSignal())
                    || !dropsSignalOn(decision.shardId(i))) {
                execute(i, leg);
            }
        }
        return hasDropped;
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
        if (!isLateTarget(intent)) {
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
        return isWithin(lots, Math.min(0, fromLots), Math.max(0, fromLots));
    }

    /** Whether an intent gives the position that is held or being entered its first stop of that kind, or a nearer fixed stop. */
    private boolean addsProtection(int intent) {
        final IntentKind kind = decision.kind(intent);
        final boolean trails = kind == IntentKind.TRAILING_STOP || kind == IntentKind.TRAILING_ACTIVATION;
        if ((kind != IntentKind.STOP_LOSS && !trails) || !context.has(Behaviour.LATE_STOPS)) {
            return false;
        }
        final PortfolioLeg leg = bot.leg(decision.shardId(intent));
        final int side = leg.side() == 0 ? Long.signum(leg.target().value()) : leg.side();
        final long value = decision.value(intent);
        if (side == 0 || value == 0 || leg.target().isClosingOut() || isReversed(leg, side)) {
            return false;
        }
        final long level = leg.exits().level(trails ? ExitKind.TRAILING_STOP : ExitKind.STOP_LOSS);
        return level == 0 || (!trails && side * (value - level) > 0);
    }

    /** Whether the pending target or one of this decision is on the other side, so that the exits belong to that position. */
    private boolean isReversed(PortfolioLeg leg, int side) {
        boolean isReversed = Long.signum(leg.target().value()) == -side;
        for (int i = 0; i < decision.size(); i++) {
            isReversed |= decision.kind(i).isTarget()
                    && decision.shardId(i) == leg.shard().shardId()
                    && Long.signum(decision.value(i)) == -side;
        }
        return isReversed;
    }

    private boolean dropsSignalOn(int shardId) {
        for (int i = 0; i < decision.size(); i++) {
            if (isDropped[i] && decision.shardId(i) == shardId) {
                return true;
            }
        }
        return false;
    }

    private void execute(int intent, PortfolioLeg leg) {
        final long value = decision.value(intent);
        switch (decision.kind(intent)) {
            case TARGET_LOTS -> leg.requestTarget(Target.Kind.LOTS, value);
            case TARGET_WEIGHT -> leg.requestTarget(Target.Kind.WEIGHT, value);
            case STOP_LOSS -> leg.requestExit(ExitKind.STOP_LOSS, value);
            case TRAILING_STOP -> leg.requestExit(ExitKind.TRAILING_STOP, value);
            case TAKE_PROFIT -> leg.requestExit(ExitKind.TAKE_PROFIT, value);
            case BUY_LIMIT -> placeLimit(intent, leg, Side.BUY);
            case SELL_LIMIT -> placeLimit(intent, leg, Side.SELL);
            case CANCEL_ALL -> leg.requestCancelAll();
            case CANCEL -> throw new IllegalStateException("a cancel has no shard");
            default -> decision.kind(intent).request().apply(leg, value, decision.key(intent));
        }
    }

    private void placeLimit(int intent, PortfolioLeg leg, Side side) {
        final long key = decision.key(intent);
        if (!leg.isWarm()) {
            bot.reject(leg, key, "WARMING_UP", "order not placed: the instrument is still warming up");
        } else if (keys.orderIdOf(key) != SyntheticOrder.NONE) {
            bot.reject(leg, key, "DUPLICATE_KEY", "order not placed: an open order has the same key");
        } else if (keys.isFull()) {
            bot.reject(leg, key, RejectReason.CAPACITY.name(), "order not placed: the bot has too many open orders");
        } else {
            final long stepLots = leg.shard().instrument().quantityStepLots();
            final Proposal order = context.submit(leg.shard(), side, decision.value(intent) / stepLots * stepLots)
                    .limit(decision.priceTicks(intent));
            keys.add(key, order.orderId());
        }
    }

    private void cancel(long key) {
        final SyntheticOrder order = context.openOrder(keys.orderIdOf(key));
        if (order != null && order.leavesLots() > 0) {
            context.cancel(order);
        }
    }
}
