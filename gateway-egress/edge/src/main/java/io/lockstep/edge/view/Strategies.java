package io.lockstep.edge.view;

import io.lockstep.codecs.Unit;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.StrategyInfo;
import io.lockstep.events.pnl.PnlKey;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.Names;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads strategies and their parameters from the engine's state. */
public final class Strategies {
    /** Strategies declare a maximum of about this size only to prevent overflow. */
    private static final long UNBOUNDED = Long.MAX_VALUE / 1_024;

    private Strategies() {}

    /** The name under which the API shows the owner of an order. */
    static String owner(int strategyId, Names names) {
        return strategyId == SyntheticOrder.NO_STRATEGY ? PnlKey.MANUAL : names.strategy(strategyId);
    }

    public static Stream<StrategySlot> all(EngineState state) {
        return IntStream.range(0, state.strategies().end())
                .mapToObj(state.strategies()::find)
                .filter(Objects::nonNull)
                .filter(slot -> !slot.isRetired());
    }

    static List<StrategyInfo> strategies(EngineState state) {
        final Names names = new Names(state);
        return all(state).map(slot -> strategy(slot, names)).toList();
    }

    private static StrategyInfo strategy(StrategySlot slot, Names names) {
        final Shard other = slot.context().otherShard();
        return new StrategyInfo(
                slot.strategyId(),
                slot.name(),
                slot.kind(),
                slot.state(),
                names.shard(slot.context().shard().shardId()),
                other == null ? null : names.shard(other.shardId()),
                Section.all(slot.shards()).stream()
                        .map(each -> names.shard(each.shardId()))
                        .toList(),
                Section.all(slot.context().parameters()).stream()
                        .map(each -> parameter(slot, each))
                        .toList());
    }

    private static StrategyInfo.Parameter parameter(StrategySlot slot, Parameter parameter) {
        final Unit unit = Units.of(parameter, slot.context().shard().instrument());
        return new StrategyInfo.Parameter(
                Unit.plainName(parameter.name()),
                new Decimal(unit.number(parameter.get())),
                unit.symbol(),
                new Decimal(unit.number(parameter.standard())),
                new Decimal(unit.number(parameter.min())),
                parameter.max() < UNBOUNDED ? new Decimal(unit.number(parameter.max())) : null,
                unit.description(),
                ParameterDescriptions.of(slot.kind(), parameter.name()));
    }

    /** Finds a strategy by name or number; null if there is none. */
    public static @Nullable StrategySlot find(EngineState state, String nameOrNumber) {
        return all(state)
                .filter(slot -> slot.name().equalsIgnoreCase(nameOrNumber))
                .findFirst()
                .or(() -> all(state)
                        .filter(slot -> Integer.toString(slot.strategyId()).equals(nameOrNumber))
                        .findFirst())
                .orElse(null);
    }
}
