package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.hedge.HedgeDesk;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Books;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicies;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderLegs;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.Flattening;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.portfolio.TradeCommands;
import io.lockstep.statemachine.engine.protection.BlockedLegs;
import io.lockstep.statemachine.engine.protection.HedgedLegs;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.ChangeDesk;
import io.lockstep.statemachine.engine.risk.LossReview;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.risk.Valuation;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.Proposals;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.venue.SharedLeverage;

/** What operators order. */
final class CommandHandler implements CommandInputs {
    private final Books books;
    private final Slots<Shard> shards;
    private final Assets assets;
    private final Valuation valuation;
    private final RiskScopes scopes;
    private final SyntheticOrders orders;
    private final Proposals proposals;
    private final StrategyRuntime strategies;
    private final OrderDesk desk;
    private final ChangeDesk changes;
    private final RecoveryState recovery;
    private final Levels levels;
    private final Outputs out;
    private final EngineState state;

    private final Flattening flattening;
    private final LossReview losses;

    private final TradeCommands trades;
    private final HedgeDesk hedges;

    CommandHandler(
            ExitParts parts,
            Proposals proposals,
            Flattening flattening,
            LossReview losses,
            ChangeDesk changes,
            HedgeDesk hedges,
            ExitPolicies policies) {
        state = parts.state();
        this.hedges = hedges;
        books = state.books();
        shards = state.shards();
        assets = state.assets();
        valuation = state.valuation();
        scopes = state.scopes();
        orders = state.orders();
        strategies = parts.strategies();
        this.changes = changes;
        recovery = state.recovery();
        levels = state.levels();
        this.proposals = proposals;
        desk = parts.desk();
        this.flattening = flattening;
        this.losses = losses;
        out = parts.out();
        trades = new TradeCommands(shards, policies, levels);
    }

    @Override
    public RejectReason onStrategyCommand(int strategyId, StrategyAction action) {
        final StrategySlot slot = strategies.find(strategyId);
        final boolean endsPause = slot != null && hedges.onCommand(slot, action);
        final RejectReason reason = strategies.command(strategyId, action);
        if (endsPause && reason == RejectReason.WRONG_STATE && strategies.mayPropose(strategyId)) {
            return RejectReason.NONE;
        }
        if (reason == RejectReason.NONE
                && slot != null
                && slot.exitsWithoutCode(action)
                && levels.has(Behaviour.ENDED_TRADES)) {
            desk.policy().commands().onExited(slot, true, action == StrategyAction.FORCE_EXIT);
            return reason;
        }
        if (reason == RejectReason.NONE && !strategies.mayPropose(strategyId)) {
            desk.cancelAllOf(strategyId);
        }
        if (slot == null || !slot.exitsWithoutCode(action)) {
            return reason;
        } else if (reason == RejectReason.WRONG_STATE) {
            return flattening.exit(slot, action == StrategyAction.FORCE_EXIT);
        } else if (levels.has(Behaviour.EXIT_WITHOUT_CALLBACK)) {
            flattening.exit(slot, action == StrategyAction.FORCE_EXIT); // in a kill, the strategy has still stopped
        }
        return reason;
    }

    @Override
    public RejectReason onTradingState(long sessionId, Scope kind, int scopeId, TradingState state) {
        final RiskScope scope = scopes.find(kind, scopeId);
        if (scope == null) {
            return RejectReason.UNKNOWN_SCOPE;
        }
        return changes.setState(sessionId, scope, state);
    }

    @Override
    public RejectReason onHaltEntries(long sessionId, Scope kind, int scopeId) {
        final RiskScope scope = scopes.find(kind, scopeId);
        if (!levels.has(Behaviour.ATOMIC_HALT)) {
            return RejectReason.MALFORMED;
        } else if (scope == null) {
            return RejectReason.UNKNOWN_SCOPE;
        }
        changes.blockEntries(sessionId, scope);
        desk.policy().commands().cancelEntries(scope);
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onChangeDecided(long sessionId, long changeId, boolean approved) {
        return changes.decide(sessionId, changeId, approved);
    }

    @Override
    public RejectReason onAdjustment(long sessionId, int accountId, long amountUnits, long assetHead, int assetTail) {
        if (scopes.find(Scope.ACCOUNT, accountId) == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final int assetId = assets.idOf(assetHead, assetTail);
        return amountUnits == 0 || amountUnits == Money.OVERFLOW || assetId == Assets.NONE
                ? RejectReason.INVALID_VALUE
                : changes.adjust(sessionId, accountId, assetId, amountUnits);
    }

    @Override
    public RejectReason onFundsMoved(Scope kind, int fromId, int toId, long amountUnits) {
        final RiskScope from = scopes.find(kind, fromId);
        final RiskScope to = scopes.find(kind, toId);
        return from == null || to == null ? RejectReason.UNKNOWN_SCOPE : changes.moveFunds(from, to, amountUnits);
    }

    @Override
    public RejectReason onSubmitOrders(ListKind kind, OrderLegs legs) {
        if (legs.count() != kind.legs()) {
            return RejectReason.INVALID_LIST;
        }
        while (legs.next()) {
            final Shard shard = shards.find(legs.shardId());
            if (shard == null) {
                proposals.forget();
                return RejectReason.UNKNOWN_SHARD;
            }
            proposals
                    .submit(SyntheticOrder.NO_STRATEGY, orders.newOrderId(), shard, legs.terms())
                    .leads(kind);
        }
        if (proposals.size() != kind.legs()) {
            proposals.forget();
            return RejectReason.INVALID_VALUE;
        }
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onAmendOrder(long orderId, long priceTicks, long quantityLots, long triggerTicks) {
        final SyntheticOrder order = orders.findOpen(orderId);
        if (order == null) {
            return RejectReason.UNKNOWN_ORDER;
        }
        return desk.amend(order, priceTicks, quantityLots, triggerTicks);
    }

    @Override
    public RejectReason onCancelAll(Scope kind, int scopeId, boolean keepsExits) {
        final RiskScope scope = scopes.find(kind, scopeId);
        if (scope == null) {
            return RejectReason.UNKNOWN_SCOPE;
        }
        if (keepsExits) {
            desk.policy().commands().cancelEntries(scope);
        } else {
            desk.cancelWithStops(scope);
        }
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onPositionsQuery(long sessionId) {
        out.blockedLegs(sessionId, BlockedLegs.list(state));
        out.hedgedLegs(sessionId, HedgedLegs.list(shards));
        out.ownedPositions(sessionId, new Protection(state).positions());
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onPositionAssigned(int shardId, int fromId, int toId, long lots, long stopTicks) {
        final Shard shard = shards.find(shardId);
        return shard == null
                ? RejectReason.UNKNOWN_SHARD
                : desk.policy().commands().assign(shard, fromId, toId, lots, stopTicks);
    }

    @Override
    public TradeCommands trades() {
        return trades;
    }

    @Override
    public RejectReason onCancelOrder(long orderId) {
        final SyntheticOrder order = orders.findOpen(orderId);
        if (order == null) {
            return RejectReason.UNKNOWN_ORDER;
        }
        return desk.requestCancel(order);
    }

    @Override
    public RejectReason onInstrumentQuery(long sessionId, int instrumentId) {
        final Book book = books.find(instrumentId);
        if (book == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        out.instrumentInfo(sessionId, book.instrument());
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onLevelRaised(int level) {
        return levels.has(Behaviour.OWNED_MONEY) ? raiseLevel(level) : losses.keepingLosses(() -> raiseLevel(level));
    }

    private RejectReason raiseLevel(int level) {
        final int before = levels.current();
        final boolean hadHedges = levels.has(Behaviour.HEDGED_POSITIONS);
        final ExitPolicy policy = desk.policy();
        final RejectReason reason = levels.raise(level);
        changes.scheduleExpiries();
        if (levels.current() != before) {
            out.levelChanged(level);
        }
        if (!desk.policy().equals(policy)) {
            desk.policy().commands().takeOver();
        }
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null) {
                shard.owners().funding().beginHistories(state.clock().wallNs());
            }
        }
        if (before < Behaviour.OWNED_MONEY.level() && levels.has(Behaviour.KEPT_LEVERAGE)) {
            SharedLeverage.inherit(state.strategies());
        }
        if (levels.current() != before && levels.has(Behaviour.OWNED_MONEY)) {
            desk.policy().commands().reviewAll();
        }
        strategies.hedges().linkAll(shards);
        if (!hadHedges && levels.has(Behaviour.HEDGED_POSITIONS)) {
            hedges.adoptPairs();
        }
        hedges.onLevelRaised();
        return reason;
    }

    @Override
    public RejectReason onDirectoryQuery(long sessionId) {
        int shardCount = 0;
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null) {
                shardCount++;
                if (levels.has(Behaviour.INSTRUMENT_NAMES)) {
                    out.contractInfo(sessionId, shard.instrument());
                }
                out.shardInfo(sessionId, shard);
            }
        }
        int strategyCount = 0;
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot strategy = strategies.find(id);
            if (strategy != null) {
                strategyCount++;
                out.strategyInfo(sessionId, strategy);
            }
        }
        out.directoryEnd(sessionId, shardCount, strategyCount, levels);
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onRiskStatusQuery(long sessionId) {
        if (!levels.isKnownToAll(Behaviour.RECORDED_HALT_CAUSES.level())) {
            return RejectReason.MALFORMED;
        }
        if (scopes.total().isRecovering()) {
            out.recoveryInfo(sessionId, recovery);
        }
        out.riskStatus(sessionId, scopes, shards, state.changes().pending(), assets);
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onParametersQuery(long sessionId, int strategyId) {
        final StrategySlot strategy = strategies.find(strategyId);
        if (strategy == null) {
            return RejectReason.UNKNOWN_STRATEGY;
        }
        final Slots<Parameter> parameters = strategy.context().parameters();
        for (int i = 0; i < parameters.end(); i++) {
            out.parameterInfo(sessionId, strategyId, i, parameters.end(), parameters.get(i));
        }
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onOpenAttemptsQuery(long sessionId, int accountId, Scope kind, int scopeId) {
        final RiskScope scope = scopes.find(kind, scopeId);
        if (scope == null) {
            return RejectReason.UNKNOWN_SCOPE;
        }
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null && shard.account().accountId() == accountId) {
                out.openAttempts(sessionId, shard.account(), desk.openAttempts(shard.account(), scope));
                return RejectReason.NONE;
            }
        }
        return RejectReason.UNKNOWN_ACCOUNT;
    }

    @Override
    public RejectReason onShardStatusQuery(long sessionId, int shardId) {
        final Shard shard = shards.find(shardId);
        if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        }
        out.shardStatus(sessionId, shard, assets, valuation.reportingAssetId());
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onPortfolioQuery(long sessionId, int strategyId) {
        final StrategySlot strategy = strategies.find(strategyId);
        if (strategy == null) {
            return RejectReason.UNKNOWN_STRATEGY;
        }
        final StrategyPortfolio portfolio = strategy.portfolio();
        if (portfolio != null) {
            out.portfolioLegs(sessionId, portfolio);
        }
        return RejectReason.NONE;
    }
}
