package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.time.EngineClock;

/**
 * The checks of a new order against the limits of its four scopes, and against what the account can pay. What a limit is
 * not set for costs nothing. An order that only reduces the position passes them all but the number of open orders.
 */
final class ScopeChecks {
    private final EngineClock clock;
    private final RiskScopes scopes;
    private final Portfolio portfolio;
    private final MarginChecks marginChecks;
    private final Levels levels;
    private final SpotFunds funds;
    private final ExitRules exitRules;
    private final Checks checks;

    ScopeChecks(
            EngineClock clock,
            RiskScopes scopes,
            Portfolio portfolio,
            Margins margins,
            Levels levels,
            SpotFunds funds,
            ExitRules exitRules,
            Checks checks) {
        this.exitRules = exitRules;
        this.funds = funds;
        this.clock = clock;
        this.scopes = scopes;
        this.portfolio = portfolio;
        this.levels = levels;
        marginChecks = new MarginChecks(scopes, margins, levels, checks);
        this.checks = checks;
    }

    /** Whether one more may happen in all scopes now. */
    boolean permits(Rate rate, Shard shard, int strategyId) {
        for (RiskScope scope : scopes.of(shard, strategyId)) {
            if (!scope.permits(rate, clock.nowNs())) {
                return false;
            }
        }
        return true;
    }

    RejectReason check(CheckedOrder order) {
        if (isDuplicate(order)) {
            return RejectReason.DUPLICATE_ORDER;
        }
        final boolean reduces = order.reduces();
        final RejectReason reason = order.restoresBalance ? RejectReason.NONE : limits(order, reduces);
        return reason != RejectReason.NONE || (reduces && exitRules.withheldUnits(order) == 0) ? reason : means(order);
    }

    private RejectReason limits(CheckedOrder order, boolean reduces) {
        for (RiskScope scope : scopes.of(order.shard(), order.strategyId)) {
            RejectReason reason =
                    order.hedgeRole() == HedgeRole.PLANNED_HEDGE ? RejectReason.NONE : openOrders(scope, order);
            if (reason == RejectReason.NONE
                    && scope.limits().limitExposure()
                    && !(portfolio.ownerOf(scope) < Owner.ANY ? order.reducesOwner() : reduces)) {
                reason = exposure(scope, order);
            }
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        return RejectReason.NONE;
    }

    private boolean isDuplicate(CheckedOrder order) {
        final long windowNs = levels.has(Behaviour.ENFORCED_LIMITS)
                ? RiskLimit.DUPLICATE_WINDOW_NS.tightestOf(scopes.of(order.shard(), order.strategyId))
                : order.shard().limit(RiskLimit.DUPLICATE_WINDOW_NS);
        if (windowNs == RiskLimit.NONE
                || order.reservedLots > 0
                || order.isOpen
                || order.hedgeRole() != HedgeRole.NONE) {
            return false;
        }
        final long print = RecentOrders.fingerprint(order.strategyId, order.terms(), order.lots);
        final boolean isRepeated = order.shard().recentOrders().has(print, clock.nowNs(), windowNs);
        return !checks.show(Check.DUPLICATE, isRepeated ? 1 : 0, 0, !isRepeated);
    }

    private RejectReason openOrders(RiskScope scope, CheckedOrder order) {
        final long most = scope.limits().of(RiskLimit.OPEN_ORDERS);
        final int others = scope.openOrders() - (order.isOpen ? 1 : 0);
        final boolean passes = most == RiskLimit.NONE || order.reservedLots > 0 || others < most;
        return checks.show(Check.OPEN_ORDERS, scope.kind(), others, most, passes)
                ? RejectReason.NONE
                : RejectReason.OPEN_ORDERS;
    }

    private RejectReason exposure(RiskScope scope, CheckedOrder order) {
        final RiskLimits limits = scope.limits();
        final long more = order.additionalLots();
        if (limits.has(RiskLimit.GROSS_EXPOSURE_UNITS)) {
            final long gross = portfolio.grossUnits(scope, order.shard(), order.side(), more);
            final long most = limits.of(RiskLimit.GROSS_EXPOSURE_UNITS);
            if (!showValue(Check.GROSS_EXPOSURE, scope, gross, most)) {
                return unknownOr(gross, RejectReason.GROSS_EXPOSURE);
            }
        }
        if (limits.has(RiskLimit.NET_EXPOSURE_UNITS)) {
            final long net = portfolio.netUnits(scope, order.shard(), order.side(), more);
            final long most = limits.of(RiskLimit.NET_EXPOSURE_UNITS);
            if (!showValue(Check.NET_EXPOSURE, scope, net, most)) {
                return unknownOr(net, RejectReason.NET_EXPOSURE);
            }
        }
        if (limits.has(RiskLimit.FUNDS_UNITS)) {
            final long used = portfolio.usedUnits(scope, order.shard(), order.side(), more);
            final long equity = Money.sum(limits.of(RiskLimit.FUNDS_UNITS), portfolio.profitUnits(scope));
            if (!showValue(Check.FUNDS, scope, used, equity)) {
                return unknownOr(used == Money.OVERFLOW ? used : equity, RejectReason.FUNDS);
            }
        }
        return RejectReason.NONE;
    }

    /** What is not known is a no. */
    private boolean showValue(Check check, RiskScope scope, long observed, long allowed) {
        final boolean isKnown = observed != Money.OVERFLOW && allowed != Money.OVERFLOW;
        return checks.show(check, scope.kind(), observed, allowed, isKnown && observed <= allowed);
    }

    private static RejectReason unknownOr(long value, RejectReason reason) {
        return value == Money.OVERFLOW ? RejectReason.STALE_VALUATION : reason;
    }

    /** What the account can pay: wallets in spot, margin for a derivative, as far as the venue has told what there is. */
    private RejectReason means(CheckedOrder order) {
        return order.shard().instrument().kind().isSpot() ? balance(order) : marginChecks.check(order);
    }

    private RejectReason balance(CheckedOrder order) {
        final Shard shard = order.shard();
        final boolean isBuy = order.side() == Side.BUY;
        if (!(isBuy
                ? shard.accounts().isWalletKnown()
                : shard.accounts().isHeldKnown() || exitRules.withheldUnits(order) > 0)) {
            return RejectReason.NONE;
        }
        final long pays = levels.has(Behaviour.SHARED_WALLETS)
                ? Money.sum(
                        funds.reservedUnits(shard, order.side(), false),
                        SpotFunds.neededUnits(shard, order.side(), order.valuedTicks(), order.additionalLots(), 0))
                : LegacyFunds.neededUnits(order);
        final long has =
                isBuy ? shard.accounts().walletUnits() : shard.accounts().heldUnits() - exitRules.withheldUnits(order);
        return checks.show(Check.BALANCE, pays, has, pays != Money.OVERFLOW && pays <= has)
                ? RejectReason.NONE
                : RejectReason.BALANCE;
    }
}
