package io.lockstep.strategies;

import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategyRegistry;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import io.lockstep.strategies.check.ScratchBuilders;
import io.lockstep.strategies.steps.CountedStrategy;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.PerInstrument;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Restores an engine's snapshot with fresh class loaders, and compares the fields of each jar strategy with those of its copy. */
public final class RestoreCheck {
    private final List<String> values = new ArrayList<>();
    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<Instrument> instruments;
    private final Set<String> scratchFields;

    private RestoreCheck(StrategySlot slot) {
        instruments = slot.strategy() instanceof HostedStrategy hosted ? hosted.instruments() : List.of();
        scratchFields = ScratchBuilders.in(loader(slot).classes());
    }

    /** Describes the first value that a restore changes; null if there is none. Call it between two inputs. */
    public static @Nullable String difference(EngineHost host) {
        final StrategyRegistry running = host.state().strategies();
        final List<StrategySlot> slots = IntStream.range(0, running.end())
                .mapToObj(running::find)
                .filter(slot -> slot != null && Strategies.isOfJar(slot.kind()))
                .map(Objects::requireNonNull)
                .toList();
        final Map<String, StrategyKind> fresh = new HashMap<>();
        slots.forEach(
                slot -> StrategyJar.unchecked(Path.of(slot.kind()), loader(slot).fresh())
                        .kinds()
                        .forEach(kind -> fresh.put(kind.id(), kind)));
        final EngineHost copy = new EngineHost(
                (kind, context) ->
                        fresh.containsKey(kind) ? fresh.get(kind).create(context) : Strategies.create(kind, context),
                (_, _, _, _) -> {},
                new HashGuard(-1),
                (_, _, _) -> {});
        try {
            SnapshotWriter.write(host, false, new SnapshotReader(copy)::read);
        } catch (RuntimeException e) {
            return "the snapshot cannot be restored: " + e.getMessage();
        }
        for (final StrategySlot slot : slots) {
            final List<String> before = values(slot);
            final List<String> after =
                    values(Objects.requireNonNull(copy.state().strategies().find(slot.strategyId())));
            for (int i = 0; i < Math.min(before.size(), after.size()); i++) {
                if (!before.get(i).equals(after.get(i))) {
                    return before.get(i) + ", but after a restore " + after.get(i);
                }
            }
        }
        return null;
    }

    private static Object own(StrategySlot slot) {
        return slot.strategy() instanceof HostedStrategy hosted
                ? hosted.strategy()
                : CountedStrategy.own(slot.strategy());
    }

    private static JarClasses loader(StrategySlot slot) {
        return (JarClasses) Objects.requireNonNull(own(slot).getClass().getClassLoader());
    }

    private static List<String> values(StrategySlot slot) {
        final RestoreCheck check = new RestoreCheck(slot);
        try {
            check.add(own(slot).getClass().getName(), own(slot));
            for (final String name : loader(slot).classes().keySet()) {
                check.addFields(name, loader(slot).loadClass(name), null);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the fields of " + slot.kind(), e);
        }
        check.values.add("there is no further field");
        return check.values;
    }

    /** Skips the engine's own objects, whose state is in the snapshot. */
    private void add(String path, @Nullable Object value) throws IllegalAccessException {
        if (value != null && value.getClass().getClassLoader() instanceof JarClasses) {
            final boolean isNew = visited.add(value);
            for (Class<?> type = value.getClass();
                    isNew && type != null && type.getClassLoader() instanceof JarClasses;
                    type = type.getSuperclass()) {
                addFields(path, type, value);
            }
            return;
        }
        switch (value) {
            case null -> values.add(path + " is null");
            case Number _, Boolean _, Character _, CharSequence _, Enum<?> _, TemporalAccessor _ ->
                values.add(path + " is " + value);
            case Iterator<?> iterator -> add(path + ".hasNext()", iterator.hasNext());
            case List<?> list -> add(path, list.toArray());
            case PerInstrument<?> each ->
                add(path, instruments.stream().map(each::of).toArray());
            default -> {
                final int length = value.getClass().isArray() && visited.add(value) ? Array.getLength(value) : 0;
                for (int i = 0; i < length; i++) {
                    add(path + "[" + i + "]", Array.get(value, i));
                }
            }
        }
    }

    /** @param owner null for the static fields */
    private void addFields(String path, Class<?> type, @Nullable Object owner) throws IllegalAccessException {
        for (final Field field : type.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers()) == (owner == null)
                    && !scratchFields.contains(type.getName() + "." + field.getName())) {
                field.setAccessible(true);
                add(path + "." + field.getName(), field.get(owner));
            }
        }
    }
}
