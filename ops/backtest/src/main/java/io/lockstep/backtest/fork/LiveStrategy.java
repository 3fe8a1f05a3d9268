package io.lockstep.backtest.fork;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.deployment.Deployment;
import io.lockstep.statemachine.engine.hook.HookStrategy;
import io.lockstep.statemachine.engine.portfolio.OwnPosition;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.wire.Names;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A strategy in a replica of a cell's engine. */
public record LiveStrategy(EngineState state, StrategySlot slot) {
    public static @Nullable LiveStrategy find(EngineState state, String name) {
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null && slot.name().equals(name)) {
                return new LiveStrategy(state, slot);
            }
        }
        return null;
    }

    /** @throws IllegalArgumentException if the cell has no such strategy, or it has no code */
    public static LiveStrategy require(EngineState state, String name) {
        final LiveStrategy found = find(state, name);
        if (found == null) {
            throw new IllegalArgumentException("the cell has no strategy named \"" + name + "\": its strategies are "
                    + IntStream.range(0, state.strategies().end())
                            .filter(id -> state.strategies().find(id) != null)
                            .mapToObj(new Names(state)::strategy)
                            .toList());
        } else if (found.slot.kind().equals(HookStrategy.KIND)) {
            throw new IllegalArgumentException(
                    name + " is a webhook, whose signals cannot be simulated: choose a strategy or a bot");
        }
        return found;
    }

    public List<Shard> shards() {
        return IntStream.range(0, slot.shards().end())
                .mapToObj(slot.shards()::get)
                .toList();
    }

    public List<Integer> shardIds() {
        return shards().stream().map(Shard::shardId).toList();
    }

    public String asset() {
        return slot.context().shard().instrument().settleAsset();
    }

    public boolean isBot() {
        return BotStrategy.of(slot) != null;
    }

    /** The current package of a supervised bot; otherwise null. */
    public Deployment.@Nullable Version pushed() {
        final Deployment deployment = isBot() ? state.deployments().find(slot.name()) : null;
        return deployment == null ? null : deployment.version(deployment.current());
    }

    /** A label such as {@code trend@1a2b3c4d} or {@code version 3}. */
    public String version() {
        final Deployment.Version pushed = pushed();
        return pushed != null ? "version " + pushed.number() : isBot() ? "unsupervised bot" : slot.kind();
    }

    /** Whether the cell knows the balances and prices that a simulation starts with. */
    public boolean isForkable() {
        final List<Shard> shards = shards();
        return shards.stream().allMatch(shard -> shard.accounts().isWalletKnown())
                && shards.stream().anyMatch(shard -> shard.book().twiceMidTicks() > 0);
    }

    /** Whether a simulation can continue without {@code onStart}. Resting orders and a tick strategy's timers are not copied. */
    public boolean canResume() {
        final StrategyPortfolio portfolio = slot.portfolio();
        return slot.state() == StrategyState.RUNNING
                && portfolio != null
                && Stream.of(portfolio.legs()).allMatch(leg -> leg.firstLimitOrder() == null);
    }

    /** The parameters by their names in the engine. */
    public Map<String, Parameter> parameters() {
        final Slots<Parameter> all = slot.context().parameters();
        return IntStream.range(0, all.end())
                .mapToObj(all::get)
                .collect(Collectors.toMap(Parameter::name, each -> each, (first, _) -> first));
    }

    long fundingUnits(Shard shard) {
        return shard.owners().get(slot.strategyId()).view().fundingUnits();
    }

    /** Its position in a shard. Below behaviour level 9, a tick strategy has the part that no portfolio strategy owns. */
    long units(Shard shard) {
        return share(shard, shard.position().units(), OwnPosition::units);
    }

    long costUnits(Shard shard) {
        return share(shard, shard.position().costUnits(), OwnPosition::costUnits);
    }

    private long share(Shard shard, long whole, ToLongFunction<OwnPosition> part) {
        if (slot.portfolio() != null) {
            final PortfolioLeg leg = shard.owners().find(slot.strategyId());
            return leg == null ? 0 : part.applyAsLong(leg.position());
        }
        if (shard.owners().areSeparate()) {
            return part.applyAsLong(shard.owners().get(slot.strategyId()).position());
        }
        long rest = whole;
        for (int id = 0; id < shard.owners().end(); id++) {
            final PortfolioLeg leg = shard.owners().find(id);
            rest -= leg == null ? 0 : part.applyAsLong(leg.position());
        }
        return rest;
    }
}
