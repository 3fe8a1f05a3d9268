package io.lockstep.events.alerts;

import io.lockstep.events.stream.EventContext;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Names what an alert affects: {@code account:0}, {@code instrument:BTCUSDT.spot}, {@code shard:BTCUSDT.spot#0}, {@code strategy:NAME}. */
public final class ScopeLabels {
    /** The form of a label. */
    public static final Pattern PATTERN = Pattern.compile("account:[0-9]+|(instrument|shard|strategy):\\S.*");

    private final EngineState state;
    private final Names names;

    ScopeLabels(EventContext context) {
        state = context.state();
        names = context.names();
    }

    static <T> List<T> present(int end, IntFunction<@Nullable T> find) {
        final List<T> all = new ArrayList<>();
        for (int id = 0; id < end; id++) {
            final T found = find.apply(id);
            if (found != null) {
                all.add(found);
            }
        }
        return all;
    }

    List<Shard> shards() {
        return present(state.shards().end(), state.shards()::find);
    }

    List<StrategySlot> strategies() {
        return present(state.strategies().end(), state.strategies()::find);
    }

    List<Shard> shards(Scope kind, int id) {
        final StrategySlot strategy =
                kind == Scope.STRATEGY ? state.strategies().find(id) : null;
        return shards().stream()
                .filter(shard -> switch (kind) {
                    case TOTAL -> true;
                    case ACCOUNT -> shard.account().accountId() == id;
                    case STRATEGY -> strategy == null || strategy.trades(shard);
                    case SHARD -> shard.shardId() == id;
                })
                .toList();
    }

    /** A strategy's alert does not affect the other strategies on its shards. */
    List<String> of(Scope kind, int id) {
        return switch (kind) {
            case TOTAL -> List.of();
            case STRATEGY -> of(shards(kind, id), strategy -> strategy.strategyId() == id);
            case ACCOUNT, SHARD -> of(shards(kind, id));
        };
    }

    /** The shards, with all strategies that trade them. */
    List<String> of(List<Shard> shards) {
        return of(shards, strategy -> shards.stream().anyMatch(strategy::trades));
    }

    List<String> of(List<Shard> shards, Predicate<StrategySlot> isAffected) {
        final Set<String> labels = new TreeSet<>();
        for (final Shard shard : shards) {
            labels.add("account:" + shard.account().accountId());
            labels.add("instrument:" + names.instrument(shard.instrument().instrumentId()));
            labels.add(label(shard));
        }
        strategies().stream().filter(isAffected).forEach(strategy -> labels.add("strategy:" + strategy.name()));
        return List.copyOf(labels);
    }

    String label(Shard shard) {
        return "shard:" + names.shard(shard.shardId());
    }

    /** A scope's name within a sentence. */
    String name(Scope kind, int id) {
        return kind == Scope.TOTAL ? "the whole cell" : names.scope(kind.name(), id);
    }
}
