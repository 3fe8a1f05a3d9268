package io.lockstep.events.alerts;

import io.lockstep.codecs.Unit;
import io.lockstep.events.stream.EventContext;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.bot.BotFault;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.Backstop;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.LimitUse;
import io.lockstep.statemachine.engine.risk.PendingChange;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.Supervision;
import io.lockstep.statemachine.engine.risk.TermsChange;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.headline.HaltCauses;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OwnedPositions;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds halts, losses near their limit, unprotected positions, strategy faults and pending approvals in the engine's state. */
final class RiskConditions {
    /** A loss must fall this far below the threshold to resolve, so that price noise does not repeat the alert. */
    private static final int HYSTERESIS_PERCENT = 10;

    private static final int MAX_LISTED = 10;
    private static final List<RiskLimit> LOSS_LIMITS = List.of(RiskLimit.DAILY_LOSS_UNITS, RiskLimit.DRAWDOWN_UNITS);

    private final EngineState state;
    private final Names names;
    private final ScopeLabels labels;
    private final LimitUse use;
    private final BackstopAlerts backstops;
    private final int lossLimitPercent;

    RiskConditions(EventContext context, int lossLimitPercent) {
        this.lossLimitPercent = lossLimitPercent;
        state = context.state();
        names = context.names();
        labels = new ScopeLabels(context);
        use = new LimitUse(state);
        backstops = new BackstopAlerts(context);
    }

    void addTo(List<Alert> alerts, AlertTracker tracker) {
        final Slots<RiskScope> scopes = state.scopes().all();
        for (final RiskScope scope : ScopeLabels.present(scopes.end(), scopes::find)) {
            if (scope.state() != TradingState.ACTIVE) {
                alerts.add(halt(scope));
            }
            for (final RiskLimit limit : LOSS_LIMITS) {
                if (scope.limits().has(limit)) {
                    addLoss(alerts, scope, limit, tracker);
                }
            }
        }
        for (final StrategySlot strategy : labels.strategies()) {
            if (strategy.state() == StrategyState.FAULTED) {
                alerts.add(fault(strategy));
            }
        }
        for (final OwnedPosition position : new Protection(state).monitored()) {
            if (position.state().isUnprotected() || position.backstop().state() == BackstopState.FAILING) {
                alerts.add(unprotected(position));
            } else if (position.backstop().state() == BackstopState.MISSING
                    || position.backstop().state() == BackstopState.PARTIAL) {
                alerts.add(backstops.incomplete(position));
            }
        }
        alerts.addAll(backstops.liveAccountsWithout());
        new ShardAlerts(state, names, labels).addTo(alerts, tracker);
        new HedgeAlerts(state, labels).addTo(alerts);
        final Slots<PendingChange> changes = state.changes().pending();
        ScopeLabels.present(changes.end(), changes::find).forEach(change -> alerts.add(approval(change)));
    }

    private Alert unprotected(OwnedPosition position) {
        final String shard = names.shard(position.shardId());
        return new Alert(
                Topic.UNPROTECTED_POSITION,
                shard + "/" + OwnedPositions.owner(names, position),
                Severity.CRITICAL,
                labels.of(Scope.SHARD, position.shardId()),
                "A position on " + shard + " is unprotected",
                OwnedPositions.text(names, position) + ". Remove the cause, or close the position.");
    }

    private Alert halt(RiskScope scope) {
        final boolean isHalted = scope.state() == TradingState.HALTED;
        final StateCause cause = scope.cause();
        final boolean stopsWork = !scope.suspendsExits() && state.levels().has(Behaviour.PROTECTED_POSITIONS);
        final String loss = cause == StateCause.DAILY_LOSS
                ? loss(scope, RiskLimit.DAILY_LOSS_UNITS)
                : cause == StateCause.DRAWDOWN ? loss(scope, RiskLimit.DRAWDOWN_UNITS) : "";
        return new Alert(
                Topic.HALT,
                subject(scope),
                isHalted ? Severity.CRITICAL : Severity.WARNING,
                labels.of(scope.kind(), scope.id()),
                "Trading " + (isHalted ? "halted" : "reduce-only") + " on " + name(scope)
                        + (cause == null ? "" : ": " + HaltCauses.describe(cause)),
                loss
                        + (isHalted
                                ? "Open orders are cancelled and new orders are rejected. Positions stay open."
                                        + (stopsWork ? " Their exits still work." : " Their stops are suspended.")
                                        + positions(scope, stopsWork)
                                : "Only orders that reduce a position are accepted." + positions(scope, stopsWork))
                        + (Supervision.resumesAtMidnight(state, scope)
                                ? " Trading resumes at midnight UTC."
                                : " \"lockstep command show\" prints the command that resumes trading."));
    }

    /** A space and a sentence that lists a scope's open positions; empty without any. */
    String positions(RiskScope scope, boolean withStops) {
        final Protection protection = new Protection(state);
        final List<OwnedPosition> open = labels.shards(scope.kind(), scope.id()).stream()
                .flatMap(shard -> Stream.of(protection.positions(shard)))
                .filter(each -> scope.kind() != Scope.STRATEGY
                        || each.strategyId() == scope.id()
                        || (each.strategyId() == SyntheticOrder.NO_STRATEGY
                                && !state.levels().has(Behaviour.OWNED_POSITIONS)))
                .toList();
        final String end = open.size() > MAX_LISTED ? "; and " + (open.size() - MAX_LISTED) + " more." : ".";
        return open.isEmpty()
                ? ""
                : open.stream()
                        .limit(MAX_LISTED)
                        .map(each -> withStops ? OwnedPositions.text(names, each) : withoutStop(each))
                        .collect(Collectors.joining("; ", " Open positions: ", end));
    }

    private String withoutStop(OwnedPosition position) {
        final int id = position.shardId();
        final Backstop backstop = position.backstop();
        return names.coins(id, position.lots()) + " on " + names.shard(id) + " ("
                + OwnedPositions.owner(names, position) + "), "
                + (backstop.lots() == 0
                        ? "unprotected"
                        : "backstop " + names.price(id, backstop.ticks()) + " for " + names.coins(id, backstop.lots()));
    }

    /** A halt reports the loss itself, so a halted scope keeps this alert but does not open it. */
    private void addLoss(List<Alert> alerts, RiskScope scope, RiskLimit limit, AlertTracker tracker) {
        final String subject = subject(scope) + "/" + kind(limit).replace(' ', '-');
        final boolean isFiring = tracker.isFiring(Alert.key(Topic.LOSS_LIMIT, subject));
        final long lossUnits = use.of(scope, limit);
        final int percent = isFiring ? lossLimitPercent - HYSTERESIS_PERCENT : lossLimitPercent;
        final boolean isNear = lossUnits == LimitUse.UNKNOWN
                ? isFiring
                : lossUnits > 0
                        && 100.0 * lossUnits
                                >= (double) percent * scope.limits().of(limit);
        if (isNear && (isFiring || scope.state() != TradingState.HALTED)) {
            alerts.add(new Alert(
                    Topic.LOSS_LIMIT,
                    subject,
                    Severity.WARNING,
                    labels.of(scope.kind(), scope.id()),
                    "The " + kind(limit) + " of " + name(scope) + " is near its limit",
                    loss(scope, limit) + "Trading halts when the limit is exceeded."));
        }
    }

    /** A sentence and a space; empty if the limit was removed or a price is missing. */
    private String loss(RiskScope scope, RiskLimit limit) {
        final long lossUnits = use.of(scope, limit);
        if (lossUnits == LimitUse.UNKNOWN || !scope.limits().has(limit)) {
            return "";
        }
        final Unit unit = Unit.money(asset(scope));
        return "The " + kind(limit) + " is " + unit.format(lossUnits) + ", and the limit is "
                + unit.format(scope.limits().of(limit)) + ". ";
    }

    /** Without a reporting asset, the engine accepts a loss limit only for shards that settle in one asset. */
    private String asset(RiskScope scope) {
        final int reportingAssetId = state.valuation().reportingAssetId();
        return reportingAssetId != Assets.NONE
                ? names.asset(reportingAssetId)
                : labels.shards(scope.kind(), scope.id()).stream()
                        .map(shard -> shard.instrument().settleAsset())
                        .findFirst()
                        .orElse("");
    }

    private static String kind(RiskLimit limit) {
        return limit == RiskLimit.DAILY_LOSS_UNITS ? "daily loss" : "drawdown";
    }

    /** Omits a Java exception's message, because reading it could run the strategy's own code. */
    private Alert fault(StrategySlot strategy) {
        final RuntimeException thrown = strategy.lastFault();
        return new Alert(
                Topic.STRATEGY_FAULT,
                strategy.name(),
                Severity.CRITICAL,
                labels.of(Scope.STRATEGY, strategy.strategyId()),
                "Strategy " + strategy.name() + " has faulted",
                (thrown instanceof BotFault
                                ? "It failed with " + thrown.getMessage() + ". It was"
                                : thrown == null
                                        ? "It was"
                                        : "It threw " + thrown.getClass().getName() + strategy.faultLocation()
                                                + " and was")
                        + " stopped. Its positions stay open. "
                        + (BotStrategy.of(strategy) == null
                                ? "The members' logs have the details."
                                : "Its page on the dashboard has its log."));
    }

    private Alert approval(PendingChange change) {
        final PendingChange.Wanted wanted = change.wanted();
        final String request = switch (wanted) {
            case PendingChange.NewState to ->
                to.state() == TradingState.ACTIVE ? "resume trading on" : "allow reducing orders on";
            case PendingChange.NewLimit to -> "loosen the limit " + to.limit() + " of";
            case PendingChange.NewShardLimits _ -> "loosen the limits of";
            case TermsChange.ReportingAsset _ -> "change the reporting asset of";
            case TermsChange.Resumption to ->
                (to.wallets() == 0 ? "" : "accept the balances and ") + "resume trading on";
            case TermsChange.Adoption _ -> "adopt a holding on";
            case TermsChange _ -> "change the margin terms of";
            case PendingChange.NewTolerance _ -> "raise a ledger tolerance of";
            case PendingChange.Correction _, PendingChange.Adjustment _ -> "correct the ledger of";
        };
        return new Alert(
                Topic.APPROVAL_PENDING,
                Long.toString(change.changeId()),
                Severity.WARNING,
                labels.of(wanted.scope(), wanted.scopeId()),
                "Change " + change.changeId() + " needs approval: " + request + " "
                        + labels.name(wanted.scope(), wanted.scopeId()),
                "Requested by " + change.person()
                        + (state.scopes().allows(RiskLimit.SINGLE_OPERATOR) ? ". You" : ". A second person")
                        + " can review it on the dashboard's Risk page, or with \"lockstep command show\".");
    }

    private String name(RiskScope scope) {
        return labels.name(scope.kind(), scope.id());
    }

    private static String subject(RiskScope scope) {
        return scope.kind().name().toLowerCase(Locale.ROOT) + "-" + scope.id();
    }
}
