package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.ledger.Ledger;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.ledger.ShardAccounts;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Books;
import io.lockstep.statemachine.engine.market.InstrumentDefinition;
import io.lockstep.statemachine.engine.market.MarginBrackets;
import io.lockstep.statemachine.engine.order.ExitPolicies;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.Leases;
import io.lockstep.statemachine.engine.portfolio.HistoryBars;
import io.lockstep.statemachine.engine.portfolio.PairSelection;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.risk.ChangeDesk;
import io.lockstep.statemachine.engine.risk.LimitValidator;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskLimitsView;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TermsChange;
import io.lockstep.statemachine.engine.risk.Valuation;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.time.EngineClock;

/** What operators, and for instruments feeds, define. */
final class ConfigurationHandler implements ConfigurationInputs {

    private final Limits limits;
    private final Books books;
    private final Slots<Account> accounts;
    private final Slots<Shard> shards;
    private final Assets assets;
    private final Ledger ledger;
    private final Valuation valuation;
    private final ChangeDesk changes;
    private final LimitValidator validator;
    private final RiskScopes scopes;
    private final StrategyRuntime strategies;
    private final Leases leases;
    private final Retirements retirements;

    private final Levels levels;
    private final EngineClock clock;
    private final ExitPolicies policies;

    ConfigurationHandler(
            EngineState state,
            LimitValidator validator,
            Leases leases,
            Retirements retirements,
            StrategyRuntime strategies,
            ChangeDesk changes,
            ExitPolicies policies) {
        limits = state.limits();
        levels = state.levels();
        clock = state.clock();
        books = state.books();
        accounts = state.accounts();
        shards = state.shards();
        assets = state.assets();
        ledger = state.ledger();
        valuation = state.valuation();
        this.changes = changes;
        scopes = state.scopes();
        this.strategies = strategies;
        this.validator = validator;
        this.leases = leases;
        this.retirements = retirements;
        this.policies = policies;
    }

    @Override
    public RejectReason onLimit(Limit limit, long value) {
        return limits.set(limit, value);
    }

    @Override
    public RejectReason onInstrument(InstrumentDefinition definition) {
        final RejectReason reason = books.define(definition);
        final Book book = books.find(definition.instrumentId());
        if (book != null && reason == RejectReason.NONE) {
            book.instrument().finerStep().set(0, 0);
        }
        policies.current().trades().onRulesChanged(definition.instrumentId());
        return reason;
    }

    @Override
    public RejectReason onShard(int shardId, int accountId, int instrumentId, PositionSide side) {
        final Book book = books.find(instrumentId);
        RejectReason reason = book == null || shards.find(shardId) != null
                ? RejectReason.NONE
                : validator.checkNewShard(accountId, book.instrument().settleAssetId());
        if (reason == RejectReason.NONE) {
            reason = defineShard(shardId, accountId, instrumentId, side);
        }
        if (reason == RejectReason.NONE) {
            leases.tellShard(shardId);
            retirements.revive(shards.get(shardId));
        }
        return reason;
    }

    /** Defines a shard, and tells nobody. */
    RejectReason defineShard(int shardId, int accountId, int instrumentId, PositionSide side) {
        final Book book = books.find(instrumentId);
        if (book == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        final Shard known = shards.find(shardId);
        if ((known == null && !levels.admits(limits, Limit.SHARDS, shardId))
                || accountId >= limits.of(Limit.ACCOUNTS)) {
            return RejectReason.CAPACITY;
        }
        if (known != null) {
            return known.account().accountId() == accountId && known.book() == book && known.positionSide() == side
                    ? RejectReason.NONE
                    : RejectReason.CONFLICTING_DEFINITION;
        }
        final ShardAccounts shardAccounts = ShardAccounts.open(ledger, shardId, accountId, book.instrument());
        if (shardAccounts == null) {
            return RejectReason.CAPACITY;
        }

        // From here on the definition must succeed.
        Account account = accounts.find(accountId);
        if (account == null) {
            account = new Account(accountId);
            accounts.put(accountId, account);
        }
        account.countShards(1);
        scopes.define(Scope.ACCOUNT, accountId);
        final RiskScope scope = scopes.define(Scope.SHARD, shardId);
        final Shard shard = new Shard(shardId, account, book, side, shardAccounts, scope, levels, strategies.calls());
        shards.put(shardId, shard);
        account.bookmark().onShardAdded(shard, clock.wallNs());
        if (book.instrument().kind().isSpot()) {
            shardAccounts.joinWallet(shard);
        }
        valuation.sums().invalidate();
        return RejectReason.NONE;
    }

    @Override
    public RejectReason onRiskLimits(long sessionId, int shardId, RiskLimitsView newLimits) {
        final Shard shard = shards.find(shardId);
        return shard == null ? RejectReason.UNKNOWN_SHARD : changes.setShardLimits(sessionId, shard.scope(), newLimits);
    }

    @Override
    public RejectReason onRiskLimit(long sessionId, Scope kind, int scopeId, RiskLimit limit, long value) {
        final RiskScope scope = scopes.find(kind, scopeId);
        if (scope == null) {
            return RejectReason.UNKNOWN_SCOPE;
        }
        final RejectReason reason = validator.checkLimit(scope, limit, value);
        return reason == RejectReason.NONE ? changes.setLimit(sessionId, scope, limit, value) : reason;
    }

    @Override
    public RejectReason onMarginBrackets(long sessionId, int instrumentId, MarginBrackets brackets) {
        final Book book = books.find(instrumentId);
        if (book == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        final MarginBrackets copy = new MarginBrackets();
        copy.copyFrom(brackets);
        return changes.setTerms(sessionId, new TermsChange.Brackets(instrumentId, copy));
    }

    @Override
    public RejectReason onShardMargin(long sessionId, int shardId, MarginMode mode, int leverage) {
        final Shard shard = shards.find(shardId);
        if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        }
        if (!shard.permitsLeverage(leverage)) {
            return RejectReason.INVALID_VALUE;
        }
        return changes.setTerms(sessionId, new TermsChange.Margin(shardId, mode, leverage));
    }

    @Override
    public RejectReason onReportingAsset(long sessionId, String asset) {
        final int assetId = assets.idOf(asset);
        if (assetId == Assets.NONE) {
            return asset.isEmpty() ? RejectReason.INVALID_VALUE : RejectReason.CAPACITY;
        }
        return changes.setTerms(sessionId, new TermsChange.ReportingAsset(assetId));
    }

    @Override
    public RejectReason onStrategy(int strategyId, int shardId, int otherShardId, String kind, String name) {
        final Shard shard = shards.find(shardId);
        final Shard otherShard = shards.find(otherShardId);
        if (shard == null || (otherShard == null && otherShardId != Shard.NONE)) {
            return RejectReason.UNKNOWN_SHARD;
        }
        final Slots<Shard> legs = new Slots<>();
        legs.add(shard);
        if (otherShard != null) {
            legs.add(otherShard);
        }
        return define(strategyId, kind, name, legs);
    }

    @Override
    public RejectReason onPortfolio(int strategyId, int[] shardIds, String kind, String name) {
        if (shardIds.length == 0 || shardIds.length > StrategyPortfolio.MAX_LEGS) {
            return RejectReason.INVALID_VALUE;
        }
        final Slots<Shard> legs = new Slots<>();
        final Slots<Shard> byId = new Slots<>();
        for (int shardId : shardIds) {
            final Shard shard = shards.find(shardId);
            if (shard == null || byId.find(shardId) != null) {
                return shard == null ? RejectReason.UNKNOWN_SHARD : RejectReason.INVALID_VALUE;
            }
            legs.add(shard);
            byId.put(shardId, shard);
        }
        return define(strategyId, kind, name, legs);
    }

    @Override
    public RejectReason onHistory(HistoryBars history) {
        final StrategySlot slot = strategies.find(history.strategyId());
        final StrategyPortfolio portfolio = slot == null ? null : slot.portfolio();
        final Shard shard = shards.find(history.shardId());
        if (portfolio == null || shard == null) {
            return portfolio == null ? RejectReason.UNKNOWN_STRATEGY : RejectReason.UNKNOWN_SHARD;
        }
        return portfolio.onHistory(shard, history);
    }

    @Override
    public RejectReason onSelection(PairSelection.Selected selected) {
        final StrategySlot slot = strategies.find(selected.strategyId());
        final StrategyPortfolio portfolio = slot == null ? null : slot.portfolio();
        return portfolio == null
                ? RejectReason.UNKNOWN_STRATEGY
                : portfolio.rules().pairs().replace(selected, clock.nowNs());
    }

    private RejectReason define(int strategyId, String kind, String name, Slots<Shard> legs) {
        final RejectReason reason = strategies.define(strategyId, kind, name, legs);
        if (reason == RejectReason.NONE) {
            scopes.define(Scope.STRATEGY, strategyId);
            for (int i = 0; i < legs.end(); i++) {
                retirements.revive(legs.get(i));
            }
        }
        return reason;
    }

    @Override
    public RejectReason onStrategyParameter(int strategyId, String parameter, long value) {
        return strategies.setParameter(strategyId, parameter, value);
    }
}
