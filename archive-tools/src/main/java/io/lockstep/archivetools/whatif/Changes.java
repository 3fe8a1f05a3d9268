package io.lockstep.archivetools.whatif;

import io.lockstep.codecs.Unit;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.Names;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What is to be otherwise: parameters of strategies, and limits. It stays so, whatever the log sets later. */
public final class Changes {
    /** By {@code STRATEGY.PARAMETER}, and by {@code SCOPE.LIMIT}. */
    private final Map<String, String> parameters;

    private final Map<String, String> limits;
    private final Set<String> applied = new TreeSet<>();

    public Changes(Map<String, String> parameters, Map<String, String> limits) {
        this.parameters = new LinkedHashMap<>(parameters);
        this.limits = new LinkedHashMap<>(limits);
    }

    boolean isEmpty() {
        return parameters.isEmpty() && limits.isEmpty();
    }

    /** Sets all that is there already. */
    void apply(EngineState state) {
        parameters.forEach((name, value) -> {
            final int dot = name.lastIndexOf('.');
            for (int id = 0; dot > 0 && id < state.strategies().end(); id++) {
                final StrategySlot slot = state.strategies().find(id);
                if (slot != null && slot.name().equals(name.substring(0, dot))) {
                    set(slot, name, name.substring(dot + 1), value);
                }
            }
        });
        limits.forEach((name, value) -> limit(name, value, state));
    }

    /** As it was in the original: before the log sets it itself, which must find what it found then. */
    void undo(EngineState original, EngineState changed) {
        for (int id = 0; id < changed.strategies().end(); id++) {
            final StrategySlot was = original.strategies().find(id);
            final StrategySlot now = changed.strategies().find(id);
            for (int i = 0;
                    was != null && now != null && i < now.context().parameters().end();
                    i++) {
                now.context()
                        .parameters()
                        .get(i)
                        .restore(was.context().parameters().get(i).get());
            }
        }
        for (final Scope kind : limits.isEmpty() ? new Scope[0] : Scope.values()) {
            for (int id = 0; id < changed.scopes().end(kind); id++) {
                final RiskScope was = original.scopes().find(kind, id);
                final RiskScope now = changed.scopes().find(kind, id);
                if (was != null && now != null) {
                    undo(was, now);
                }
            }
        }
    }

    private static void undo(RiskScope was, RiskScope now) {
        for (final RiskLimit limit : RiskLimit.values()) {
            if (now.limits().of(limit) != was.limits().of(limit)) {
                now.set(limit, was.limits().of(limit));
            }
        }
    }

    private void set(StrategySlot slot, String name, String wanted, String value) {
        final List<String> known = new ArrayList<>();
        for (int i = 0; i < slot.context().parameters().end(); i++) {
            final Parameter parameter = slot.context().parameters().get(i);
            known.add(Unit.plainName(parameter.name()));
            if (Unit.plainName(parameter.name()).equalsIgnoreCase(wanted)) {
                final Unit unit =
                        Names.unit(parameter.name(), slot.context().shard().instrument());
                parameter.restore(unit.parse(name, value, parameter.min(), parameter.max()));
                applied.add(name);
                return;
            }
        }
        throw new IllegalArgumentException(
                slot.name() + " has no parameter " + wanted + ". Its parameters are " + known);
    }

    private void limit(String name, String value, EngineState state) {
        final int dot = name.lastIndexOf('.');
        final RiskLimit limit = limit(name.substring(dot + 1));
        final Names names = new Names(state);
        for (final Scope kind : Scope.values()) {
            for (int id = 0; id < state.scopes().end(kind); id++) {
                final RiskScope scope = state.scopes().find(kind, id);
                if (dot > 0 && scope != null && names.scope(kind.name(), id).equalsIgnoreCase(name.substring(0, dot))) {
                    final Shard shard = kind == Scope.SHARD ? state.shards().find(id) : null;
                    scope.set(limit, value(limit, value, shard));
                    applied.add(name);
                }
            }
        }
    }

    /** Whether a name is that of a scope's limit, and not of a strategy's parameter. */
    static boolean isLimit(String name) {
        return find(name.substring(name.lastIndexOf('.') + 1)) != null;
    }

    private static @Nullable RiskLimit find(String wanted) {
        for (final RiskLimit limit : RiskLimit.values()) {
            if (limit.name().equals(wanted.toUpperCase(Locale.ROOT).replace('-', '_'))) {
                return limit;
            }
        }
        return null;
    }

    private static RiskLimit limit(String wanted) {
        final RiskLimit limit = find(wanted);
        if (limit == null) {
            throw new IllegalArgumentException(
                    "unknown limit " + wanted + ". The limits are " + List.of(RiskLimit.values()));
        }
        return limit;
    }

    private static long value(RiskLimit limit, String value, @Nullable Shard shard) {
        final Unit unit = shard == null ? Unit.of(limit.name()) : Names.unit(limit.name(), shard.instrument());
        final long number = value.equalsIgnoreCase("none") ? RiskLimit.NONE : unit.parse(limit.name(), value);
        if (!limit.permits(number)) {
            throw new IllegalArgumentException(limit + " cannot be " + value + ": it is negative or too large");
        }
        return number;
    }

    /** Warnings about durations that were given without a unit. */
    public List<String> warnings() {
        return Stream.concat(parameters.entrySet().stream(), limits.entrySet().stream())
                .flatMap(each -> Unit.of(each.getKey()).warning(each.getKey(), each.getValue()).stream())
                .toList();
    }

    /** Those that met nothing of their name. */
    Set<String> unknown() {
        final Set<String> unknown = new TreeSet<>(parameters.keySet());
        unknown.addAll(limits.keySet());
        unknown.removeAll(applied);
        return unknown;
    }

    @Override
    public String toString() {
        final List<String> all = new ArrayList<>();
        parameters.forEach((name, value) -> all.add(name + "=" + value));
        limits.forEach((name, value) -> all.add(name + "=" + value));
        return String.join(", ", all);
    }
}
