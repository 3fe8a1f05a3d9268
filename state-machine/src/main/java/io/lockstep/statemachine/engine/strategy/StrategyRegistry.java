package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.hook.HookStrategy;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioAgenda;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import org.jspecify.annotations.Nullable;

/** The defined strategies and their subscriptions. It constructs strategies, and replaces one version by the next. */
public final class StrategyRegistry {
    /** Builds the context of a strategy that is about to be constructed. */
    interface Contexts {
        StrategyContext create(int strategyId, Slots<Shard> shards);
    }

    private final Limits limits;
    private final Levels levels;
    private final StrategyFactory factory;
    private final StrategyTraces traces;
    private final Contexts contexts;
    private final StrategyCalls calls;
    private final PortfolioAgenda agenda;
    private final Slots<StrategySlot> strategies = new Slots<>();
    private final Slots<Subscriptions> byInstrument = new Slots<>();

    StrategyRegistry(
            Limits limits,
            Levels levels,
            StrategyFactory factory,
            StrategyTraces traces,
            StrategyCalls calls,
            PortfolioAgenda agenda,
            Contexts contexts) {
        this.calls = calls;
        this.agenda = agenda;
        this.limits = limits;
        this.levels = levels;
        this.factory = factory;
        this.traces = traces;
        this.contexts = contexts;
    }

    /** See {@link StrategyRuntime#define}. */
    public RejectReason define(int strategyId, String kind, String name, Slots<Shard> shards) {
        final StrategySlot known = strategies.find(strategyId);
        if (known == null && !levels.admits(limits, Limit.STRATEGIES, strategyId)) {
            return RejectReason.CAPACITY;
        } else if (levels.isRestoring() && kind.equals(Strategies.RETIRED)) {
            install(retired(strategyId, name, shards.get(0)), null);
            return RejectReason.NONE;
        } else if (known != null && known.isRetired()) {
            return known.name().equals(name)
                    ? construct(strategyId, kind, name, shards, known)
                    : RejectReason.CONFLICTING_DEFINITION;
        }
        final boolean choseItsId = BotStrategy.of(known) != null || HookStrategy.of(known) != null;
        if (known != null && choseItsId && !known.name().equals(name)) {
            return RejectReason.CONFLICTING_DEFINITION; // two bots or hooks have chosen the same free id
        }
        if (known != null && isUnchanged(known, kind, shards)) {
            return RejectReason.NONE;
        }
        final RejectReason conflict = known == null ? RejectReason.NONE : checkSuccession(known, kind, shards);
        return conflict == RejectReason.NONE ? construct(strategyId, kind, name, shards, known) : conflict;
    }

    /** Replaces a strategy by one without code, state or subscriptions, so that snapshots no longer need its jar. */
    StrategySlot retire(StrategySlot known) {
        final StrategySlot slot =
                retired(known.strategyId(), known.name(), known.context().shard());
        final StrategyPortfolio portfolio = known.portfolio();
        if (portfolio != null) {
            portfolio.retire();
        }
        install(slot, known);
        return slot;
    }

    private StrategySlot retired(int strategyId, String name, Shard shard) {
        final Slots<Shard> shards = new Slots<>();
        shards.add(shard);
        return new StrategySlot(
                strategyId, Strategies.RETIRED, name, new Retired(), contexts.create(strategyId, shards));
    }

    private static final class Retired implements Strategy {}

    private RejectReason construct(
            int strategyId, String kind, String name, Slots<Shard> shards, @Nullable StrategySlot known) {
        if (Strategies.isOfJar(kind) && !levels.has(Behaviour.STRATEGY_JARS)) {
            return RejectReason.UNKNOWN_STRATEGY;
        }
        final StrategyContext context = contexts.create(strategyId, shards);
        final Strategy strategy = create(strategyId, kind, context);
        if (strategy == null) {
            return RejectReason.UNKNOWN_STRATEGY;
        }
        final StrategySlot slot = new StrategySlot(strategyId, kind, name, strategy, context);
        final RejectReason reason = checkPortfolio(slot, known);
        if (reason == RejectReason.NONE) {
            install(slot, known);
        }
        return reason;
    }

    private boolean isUnchanged(StrategySlot known, String kind, Slots<Shard> shards) {
        final boolean ignoresSecondLeg = !levels.has(Behaviour.BOTH_LEGS_DEFINED) && shards.end() <= 2;
        return known.kind().equals(kind)
                && (ignoresSecondLeg ? known.context().shard() == shards.get(0) : known.hasShards(shards));
    }

    private static RejectReason checkSuccession(StrategySlot known, String kind, Slots<Shard> shards) {
        final boolean isVersion = Strategies.areVersions(known.kind(), kind);
        if (known.portfolio() != null) {
            return isVersion || known.kind().equals(kind) ? RejectReason.NONE : RejectReason.CONFLICTING_DEFINITION;
        } else if (!isVersion || !known.hasShards(shards)) {
            return RejectReason.CONFLICTING_DEFINITION;
        }
        return known.isStopped() ? RejectReason.NONE : RejectReason.WRONG_STATE;
    }

    private @Nullable Strategy create(int strategyId, String kind, StrategyContext context) {
        try {
            calls.enter(strategyId, kind);
            final Strategy strategy = factory.create(kind, context);
            calls.leave();
            return strategy;
        } catch (RuntimeException e) {
            traces.thrown(strategyId, calls.leave(e));
            return null;
        }
    }

    /** A version cannot change its API, because only a portfolio strategy has its own position. */
    private static RejectReason checkPortfolio(StrategySlot slot, @Nullable StrategySlot known) {
        final StrategyPortfolio portfolio = slot.portfolio();
        final StrategyPortfolio previous = known == null ? null : known.portfolio();
        if (portfolio == null && slot.shards().end() > 2) {
            return RejectReason.INVALID_VALUE;
        } else if (known != null && !known.isRetired() && (portfolio == null) != (previous == null)) {
            return RejectReason.CONFLICTING_DEFINITION;
        }
        return portfolio == null || previous == null || portfolio.canReplace(previous)
                ? RejectReason.NONE
                : RejectReason.WRONG_STATE;
    }

    private void install(StrategySlot slot, @Nullable StrategySlot known) {
        strategies.put(slot.strategyId(), slot);
        slot.context().install(slot);
        if (known != null) {
            slot.context().inherit(known.context());
        }
        final StrategyPortfolio portfolio = slot.portfolio();
        if (portfolio != null) {
            portfolio.install(known == null ? null : known.portfolio());
        }
        if (known != null && portfolio != null) {
            slot.setState(known.state());
        }
        final boolean wasRetired = known != null && known.isRetired();
        limits.countRetired(Limit.STRATEGIES, (slot.isRetired() ? 1 : 0) - (wasRetired ? 1 : 0));
        for (int i = 0; known != null && !wasRetired && i < known.shards().end(); i++) {
            subscriptionsOf(known.shards().get(i)).remove(known);
        }
        for (int i = 0; !slot.isRetired() && i < slot.shards().end(); i++) {
            subscriptionsOf(slot.shards().get(i)).add(slot, slot.shards().get(i));
        }
    }

    private Subscriptions subscriptionsOf(Shard shard) {
        final int instrumentId = shard.instrument().instrumentId();
        if (byInstrument.find(instrumentId) == null) {
            byInstrument.put(instrumentId, new Subscriptions());
        }
        return byInstrument.get(instrumentId);
    }

    @Nullable
    Subscriptions subscriptions(int instrumentId) {
        return byInstrument.find(instrumentId);
    }

    Slots<StrategySlot> strategies() {
        return strategies;
    }

    /** Null for an id that is not defined. */
    public @Nullable StrategySlot find(int strategyId) {
        return strategies.find(strategyId);
    }

    /** Every strategy's id is below this. */
    public int end() {
        return strategies.end();
    }

    /** Whether a strategy's proposals are executed; an operator's always are. */
    public boolean mayPropose(int strategyId) {
        final StrategySlot slot = strategies.find(strategyId);
        return strategyId == SyntheticOrder.NO_STRATEGY || (slot != null && slot.isActive());
    }

    public PortfolioAgenda agenda() {
        return agenda;
    }

    public StrategyCalls calls() {
        return calls;
    }
}
