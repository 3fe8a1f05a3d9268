package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RecoveryState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ExitPolicies;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.Owner;

/** Decides which orders the risk checks treat as exits, and how much of one is sent at once. */
public final class ExitRules {
    /** A part stays this far below the maximum notional, because the venue values it at an average price. */
    private static final long NOTIONAL_HEADROOM_DIVISOR = 10;

    private final RiskScopes scopes;
    private final Levels levels;
    private final RecoveryState recovery;
    private final ExitPolicies policies;

    ExitRules(RiskScopes scopes, Levels levels, RecoveryState recovery, ExitPolicies policies) {
        this.policies = policies;
        this.recovery = recovery;
        this.scopes = scopes;
        this.levels = levels;
    }

    public ExitPolicies policies() {
        return policies;
    }

    public ExitPolicy.Classifier classifier() {
        return policies.current().classifier();
    }

    /** Whether these are the terms of a market order, or of one with a trigger. Only an exit may be spread over time. */
    public static boolean isUrgent(OrderTerms terms) {
        return terms.type() != OrderType.LIMIT
                && (terms.algorithm() == Algorithm.NONE
                        || terms.purpose().role().isExit());
    }

    /** Whether this is what the command {@code close} sends. It passes a kill and needs no prices. Portfolios use these terms only for it. */
    public static boolean isOperatorClose(Shard shard, int strategyId, OrderTerms terms) {
        return (strategyId == SyntheticOrder.NO_STRATEGY || shard.owners().find(strategyId) != null)
                && terms.type() == OrderType.MARKET
                && terms.timeInForce() == TimeInForce.IOC
                && terms.isReduceOnly();
    }

    /** Whether this is an operator's close, with or without {@code --force}. */
    public static boolean isOperatorReduction(int strategyId, OrderTerms terms) {
        return strategyId == SyntheticOrder.NO_STRATEGY
                && terms.type() == OrderType.MARKET
                && terms.algorithm() == Algorithm.NONE
                && terms.isReduceOnly();
    }

    /** Whether this is a limit order of a bracket or OCO on the side that closes its owner's position. */
    boolean isTarget(CheckedOrder order) {
        return order.isLinked && order.terms().type() == OrderType.LIMIT && closableLots(order) > 0;
    }

    /** False for logs of earlier behaviour levels. */
    public boolean apply() {
        return levels.has(Behaviour.PROTECTED_POSITIONS);
    }

    /** False at behaviour level 9, which shares the package {@code exit} with later levels. */
    public boolean endTrades() {
        return levels.has(Behaviour.ENDED_TRADES);
    }

    /** Likewise. */
    public boolean separateMoney() {
        return levels.has(Behaviour.OWNED_MONEY);
    }

    /** Whether a halt keeps an owner's exits from being sent. */
    public boolean areSuspended(Shard shard, int strategyId) {
        for (RiskScope scope : scopes.of(shard, strategyId)) {
            if (scope.suspendsExits() || (scope.state() == TradingState.HALTED && !apply())) {
                return true;
            }
        }
        return false;
    }

    /** Whether the book may still be that of a backup. A recovered stop can be beyond those prices without having been reached. */
    public boolean mayHaveRestoredPrices(Shard shard, long nowNs) {
        return apply()
                && (recovery.awaitsComparison(shard.account().accountId())
                        || (scopes.total().isRecovering()
                                && !shard.book().isFresh(nowNs, shard.limit(RiskLimit.STALE_AFTER_NS))));
    }

    /** Marks an urgent order that only closes its owner's position as an exit, and limits it to its next part. */
    void classify(CheckedOrder order) {
        order.reducesByRole = order.terms().purpose().role().reduces() && closes(order);
        order.isExit = isUrgent(order.terms()) && closes(order);
        if (order.isExit) {
            order.lots = partLots(order);
            order.partLots = order.lots;
        }
    }

    /** The quantity that goes to the venue. A target that exceeds a lowered maximum rests there in parts. */
    long sentLots(CheckedOrder order) {
        final Shard shard = order.shard();
        final long maxLots = Math.min(shard.instrument().maxQuantityLots(), shard.limit(RiskLimit.MAX_ORDER_LOTS));
        return order.lots > maxLots && isTarget(order) && order.terms().algorithm() == Algorithm.NONE && closes(order)
                ? equalPart(
                        order.lots,
                        shard.instrument().quantityStepLots(),
                        maxLots / shard.instrument().quantityStepLots())
                : order.lots;
    }

    private boolean closes(CheckedOrder order) {
        return classifier().closes(order.shard(), order.strategyId, order.terms(), order.lots, order.reservedLots);
    }

    long closableLots(CheckedOrder order) {
        return classifier().closableLots(order.shard(), order.strategyId, order.terms());
    }

    /** In hedge mode a strategy cannot close another owner's position. Exits are fitted to their share elsewhere. */
    boolean exceedsHedgedShare(CheckedOrder order) {
        final Shard shard = order.shard();
        return !shard.positionSide().permits(order.side().sign())
                && !order.isExit
                && !order.isLinked
                && classifier()
                        .exceedsHedgedShare(shard, order.strategyId, order.terms(), order.lots, order.othersLots());
    }

    /** A spot sale must leave the coins of other owners, whose stops need them. */
    long withheldUnits(CheckedOrder order) {
        return order.side() == Side.SELL && order.shard().instrument().kind().isSpot()
                ? classifier().withheldUnits(order.shard(), order.strategyId, order.terms())
                : 0;
    }

    boolean passesHalt(CheckedOrder order) {
        if (areSuspended(order.shard(), order.strategyId)) {
            return order.isOperatorClose();
        }
        return order.isExit
                || ((order.isLinked || order.hedgeRole() != HedgeRole.NONE)
                        && closes(order)
                        && order.lots <= confirmedLots(order))
                || (order.hedgeRole() == HedgeRole.HEDGE && areLossHalts(order));
    }

    /** After any other halt, the position or the venue is in question, so a hedge may only reduce. */
    private boolean areLossHalts(CheckedOrder order) {
        for (RiskScope scope : scopes.of(order.shard(), order.strategyId)) {
            if (scope.state() == TradingState.HALTED
                    && scope.cause() != StateCause.DAILY_LOSS
                    && scope.cause() != StateCause.DRAWDOWN) {
                return false;
            }
        }
        return true;
    }

    private long partLots(CheckedOrder order) {
        final long step = OrderSizes.stepLots(order.shard());
        final long maxLots = Math.min(confirmedLots(order), exemptLots(order)) / step * step;
        return partLots(order.shard(), Math.min(order.lots, maxLots), maxStepsByValue(order));
    }

    /**
     * A derivative's minimum order value does not apply up to the net position. A stop below that value therefore closes only that much, if
     * another owner offsets the rest.
     */
    private static long exemptLots(CheckedOrder order) {
        final Instrument instrument = order.shard().instrument();
        final long netLots = -order.side().sign() * order.shard().position().lots() - order.othersLots();
        if (netLots >= order.lots
                || netLots < Math.max(OrderSizes.stepLots(order.shard()), instrument.minQuantityLots())
                || !order.terms().type().isStop()
                || !order.terms().type().isAtMarket()
                || instrument.kind().isSpot()
                || !instrument.filters().marketHasMinNotional()) {
            return Long.MAX_VALUE;
        }
        final long units = instrument.notionalUnits(order.valuedTicks(), order.lots);
        return units > 0 && units < instrument.minNotionalUnits() ? netLots : Long.MAX_VALUE;
    }

    private static long maxStepsByValue(CheckedOrder order) {
        final Instrument instrument = order.shard().instrument();
        final long maxUnits = instrument.maxNotionalUnits();
        if (maxUnits == 0
                || order.valuedTicks() <= 0
                || (order.terms().type().isAtMarket() && !instrument.filters().marketHasMaxNotional())) {
            return Long.MAX_VALUE;
        }
        final long stepUnits = instrument.notionalUnits(order.valuedTicks(), OrderSizes.stepLots(order.shard()));
        return stepUnits <= 0
                ? Long.MAX_VALUE
                : Math.max(1, (maxUnits - maxUnits / NOTIONAL_HEADROOM_DIVISOR) / stepUnits);
    }

    /** The quantity by which a waiting order is checked. A portfolio's exit covers its whole position, and is sent in parts. */
    public long checkedLots(Shard shard, int strategyId, OrderTerms terms, long lots) {
        return apply() && terms.type().isTriggered() && shard.owners().find(strategyId) != null
                ? partLots(shard, lots, Long.MAX_VALUE)
                : lots;
    }

    private static long partLots(Shard shard, long lots, long maxStepsByValue) {
        final long step = OrderSizes.stepLots(shard);
        final long marketMax = shard.instrument().filters().marketMaxLots();
        final long max = Math.min(shard.instrument().maxQuantityLots(), shard.limit(RiskLimit.MAX_ORDER_LOTS));
        final long maxSteps = Math.min(maxStepsByValue, (marketMax > 0 ? Math.min(max, marketMax) : max) / step);
        return equalPart(lots, step, maxSteps);
    }

    /** Parts are about equal, so that the last one is not below the minimum. */
    private static long equalPart(long lots, long step, long maxSteps) {
        final long steps = lots / step;
        return maxSteps <= 0 || steps <= maxSteps || lots % step != 0
                ? lots
                : Math.ceilDiv(steps, Math.ceilDiv(steps, maxSteps)) * step;
    }

    /** The lost log may have closed the position. An early resume releases only the operator's market orders. */
    private boolean awaitsComparison(CheckedOrder order) {
        final boolean isManual =
                order.strategyId == SyntheticOrder.NO_STRATEGY && order.terms().type() == OrderType.MARKET;
        return recovery.awaitsComparison(order.shard().account().accountId())
                && (scopes.total().isRecovering() || !isManual)
                && !isOperatorClose(order.shard(), order.strategyId, order.terms());
    }

    /** The quantity available to this order during a recovery, or if trading is halted and the venue holds less than the ledger. */
    private long confirmedLots(CheckedOrder order) {
        final Shard shard = order.shard();
        if (awaitsComparison(order)) {
            return 0;
        }
        final long differenceUnits = shard.accounts().heldDifferenceUnits();
        if (Long.signum(differenceUnits) != order.side().sign()
                || scopes.narrowest(shard, order.strategyId) != TradingState.HALTED) {
            return Long.MAX_VALUE;
        }
        final long units = Money.sum(shard.accounts().heldUnits(), differenceUnits);
        final long lots = units == Money.OVERFLOW
                ? 0
                : -order.side().sign() * units / shard.instrument().unitsPerLot();
        return Math.max(0, Math.max(0, lots) - order.othersLots());
    }

    /** Whether a kill holds back an order. That of a strategy includes the exits which an operator has placed for its position. */
    public boolean isSuspended(SyntheticOrder order) {
        return areSuspended(order.shard(), governingId(order))
                && !isOperatorClose(order.shard(), order.strategyId(), order.terms());
    }

    /** The strategy whose kill applies to an order: its owner, or else its sender. */
    public static int governingId(SyntheticOrder order) {
        return order.ownerId() < Owner.ANY ? order.ownerId() : order.strategyId();
    }
}
