package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.budget.Budget;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import org.jspecify.annotations.Nullable;

/** The scopes there are: one in all, one per account, strategy and shard, and one of the operators' own orders. */
public final class RiskScopes {
    private final RiskScope total = new RiskScope(Scope.TOTAL, 0);
    private final Budget budget = new Budget(total.limits());
    private final RiskScope operators = new RiskScope(Scope.STRATEGY, SyntheticOrder.NO_STRATEGY);
    private final Slots<RiskScope> accounts = new Slots<>();
    private final Slots<RiskScope> strategies = new Slots<>();
    private final Slots<RiskScope> shards = new Slots<>();
    private TradingState atMost = TradingState.ACTIVE;

    /** By strategy and shard, and by shard alone for operators: the scopes of an order, put together when first asked for. */
    private final Slots<Slots<RiskScope[]>> ofStrategies = new Slots<>();

    private final Slots<RiskScope[]> ofOperators = new Slots<>();

    public RiskScope total() {
        return total;
    }

    /** Whether a {@link RiskLimit#isPermission permission} is on. */
    public boolean allows(RiskLimit permission) {
        return total.limits().of(permission) == 1;
    }

    /** The cell's share of the firm's limits. */
    public Budget budget() {
        return budget;
    }

    /** An account, strategy or shard was defined; to do it again changes nothing. */
    public RiskScope define(Scope kind, int id) {
        final Slots<RiskScope> scopes = of(kind);
        RiskScope scope = scopes.find(id);
        if (scope == null) {
            scope = new RiskScope(kind, id);
            scopes.put(id, scope);
        }
        return scope;
    }

    /** @return null for what was not defined */
    public @Nullable RiskScope find(Scope kind, int id) {
        if (kind == Scope.TOTAL) {
            return id == 0 ? total : null;
        }
        return kind == Scope.STRATEGY && id == SyntheticOrder.NO_STRATEGY ? operators : of(kind).find(id);
    }

    /** Where it is known that it was defined. */
    public RiskScope get(Scope kind, int id) {
        final RiskScope scope = find(kind, id);
        if (scope == null) {
            throw new IllegalStateException("no scope " + kind + " " + id);
        }
        return scope;
    }

    /** The four scopes that an order is in, in the order of {@link Scope}. Not to be changed. */
    public RiskScope[] of(Shard shard, int strategyId) {
        final Slots<RiskScope[]> byShard =
                strategyId == SyntheticOrder.NO_STRATEGY ? ofOperators : ofStrategy(strategyId);
        RiskScope[] found = byShard.find(shard.shardId());
        if (found == null) {
            found = new RiskScope[] {
                total, get(Scope.ACCOUNT, shard.account().accountId()), get(Scope.STRATEGY, strategyId), shard.scope()
            };
            byShard.put(shard.shardId(), found);
        }
        return found;
    }

    private Slots<RiskScope[]> ofStrategy(int strategyId) {
        Slots<RiskScope[]> byShard = ofStrategies.find(strategyId);
        if (byShard == null) {
            byShard = new Slots<>();
            ofStrategies.put(strategyId, byShard);
        }
        return byShard;
    }

    /** From now on all scopes permit no more than this, whatever their own states are. */
    void permitAtMost(TradingState state) {
        atMost = state;
    }

    /** The narrowest state of the four scopes that an order is in. */
    public TradingState narrowest(Shard shard, int strategyId) {
        TradingState state = atMost;
        for (RiskScope scope : of(shard, strategyId)) {
            final TradingState own = scope.state();
            state = own != TradingState.ACTIVE && own.isNarrowerThan(state) ? own : state;
        }
        return state;
    }

    /** The smallest distance that any scope of an order sets; {@link RiskLimit#NONE} if backstops are off. */
    public long backstopPpm(Shard shard, int strategyId) {
        return RiskLimit.BACKSTOP_PPM.tightestOf(of(shard, strategyId));
    }

    /** How many owners may have backstops on a shard, as one of them sees it. */
    public long backstopOwners(Shard shard, int strategyId) {
        final long count = RiskLimit.BACKSTOP_OWNERS.tightestOf(of(shard, strategyId));
        return count == RiskLimit.NONE || shard.instrument().kind().isSpot() ? Long.MAX_VALUE : count;
    }

    /** It happened in all scopes of an order. */
    public void count(Rate rate, Shard shard, int strategyId, long nowNs) {
        for (RiskScope scope : of(shard, strategyId)) {
            scope.count(rate, nowNs);
        }
    }

    /** One more open order, or with a negative number one fewer, in all its scopes. */
    public void changeOpenOrders(Shard shard, int strategyId, int delta) {
        for (RiskScope scope : of(shard, strategyId)) {
            scope.changeOpenOrders(delta);
        }
    }

    /** A new list of all scopes, the widest first and the operators' own last. */
    public Slots<RiskScope> all() {
        final Slots<RiskScope> all = new Slots<>();
        for (Scope kind : Scope.values()) {
            for (int id = 0; id < end(kind); id++) {
                final RiskScope scope = find(kind, id);
                if (scope != null) {
                    all.add(scope);
                }
            }
        }
        all.add(operators);
        return all;
    }

    /** The widest state that any scope can be in: REDUCING while the members' disks are nearly full. */
    public TradingState atMost() {
        return atMost;
    }

    /** Every number in use of this kind is below it. */
    public int end(Scope kind) {
        return kind == Scope.TOTAL ? 1 : of(kind).end();
    }

    private Slots<RiskScope> of(Scope kind) {
        return switch (kind) {
            case ACCOUNT -> accounts;
            case STRATEGY -> strategies;
            case SHARD -> shards;
            case TOTAL -> throw new IllegalArgumentException("there is only one scope for the whole cell");
        };
    }
}
