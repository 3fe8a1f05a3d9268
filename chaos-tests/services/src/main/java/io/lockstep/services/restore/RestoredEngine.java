package io.lockstep.services.restore;

import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Compares the object graphs of a running engine and a restored one, field by field. Two references that share an object in one engine
 * must share one in the other. Only the {@link PermittedDifferences} are left out.
 */
public final class RestoredEngine {
    private static final int MAX_VALUE_LENGTH = 200;

    /** Two values at the same place. The step is the field, view, index or key that leads to them from the parent. */
    private record Pair(
            @Nullable Object running,
            @Nullable Object restored,
            @Nullable Pair parent,
            Object step) {}

    private final Queue<Pair> pending = new ArrayDeque<>();
    private final IdentityHashMap<Object, Object> counterparts = new IdentityHashMap<>(4_096);
    private final List<String> differences = new ArrayList<>();

    private RestoredEngine() {}

    /**
     * Call it between two inputs. It changes nothing that the running engine decides by, but the restored one must not be used afterwards.
     *
     * @param running an {@code EngineHost}
     * @param restored an {@code EngineHost} with the same strategy factory, which has read the snapshot of the running one
     * @return the path and both values of each difference, the shortest path first
     */
    public static List<String> differences(Object running, Object restored) {
        PermittedDifferences.addEmptyOwners(running, restored);
        final RestoredEngine comparison = new RestoredEngine();
        comparison.pending.add(new Pair(running, restored, null, ""));
        while (!comparison.pending.isEmpty()) {
            comparison.compare(comparison.pending.remove());
        }
        return comparison.differences;
    }

    @SuppressWarnings("ReferenceEquality") // of shared objects
    private void compare(Pair pair) {
        final Object running = pair.running();
        final Object restored = pair.restored();
        if (running == null || restored == null || running.getClass() != restored.getClass()) {
            report(pair, text(running), text(restored));
        } else if (running instanceof Object[] elements) {
            compareElements(pair, elements, (Object[]) restored);
        } else if (running instanceof List<?> elements) {
            compareElements(pair, elements.toArray(), ((List<?>) restored).toArray());
        } else if (running instanceof Map<?, ?> entries) {
            compareEntries(pair, entries, (Map<?, ?>) restored);
        } else if (!hasFields(running)) {
            if (!Objects.deepEquals(running, restored)) {
                report(pair, text(running), text(restored));
            }
        } else {
            final Object counterpart = counterparts.putIfAbsent(running, restored);
            if (counterpart == null) {
                compareFields(pair, running, restored);
            } else if (counterpart != restored) {
                report(pair, "an object that is also used elsewhere", "another object");
            }
        }
    }

    /** Values of the JDK and of Agrona are compared by {@code equals} instead. */
    private static boolean hasFields(Object value) {
        final Class<?> type = value.getClass();
        return !(value instanceof Enum)
                && !type.isArray()
                && !type.getModule().isNamed()
                && !type.getPackageName().startsWith("org.agrona");
    }

    private void compareFields(Pair pair, Object running, Object restored) {
        final PermittedDifferences.Layout layout = PermittedDifferences.layoutOf(running.getClass());
        for (Field field : layout.fields()) {
            final Object one = Fields.read(running, field);
            final Object other = Fields.read(restored, field);
            if (!field.getType().isPrimitive() || !Objects.equals(one, other)) {
                add(one, other, pair, field);
            }
        }
        for (PermittedDifferences.Rule rule : layout.views()) {
            add(rule.view().apply(running), rule.view().apply(restored), pair, rule);
        }
    }

    /** An array's unused capacity does not count. */
    private void compareElements(Pair pair, @Nullable Object[] running, @Nullable Object[] restored) {
        for (int i = 0; i < Math.max(running.length, restored.length); i++) {
            add(i < running.length ? running[i] : null, i < restored.length ? restored[i] : null, pair, i);
        }
    }

    /** By key: no decision depends on the order of a hash table. */
    private void compareEntries(Pair pair, Map<?, ?> running, Map<?, ?> restored) {
        final Map<Object, Object> unmatched = new HashMap<>(restored);
        running.forEach((key, value) -> add(value, unmatched.remove(key), pair, key));
        unmatched.forEach((key, value) -> add(null, value, pair, key));
    }

    @SuppressWarnings("ReferenceEquality") // both engines have the same constants and strategy factory
    private void add(@Nullable Object running, @Nullable Object restored, Pair parent, Object step) {
        if (running != restored) {
            pending.add(new Pair(running, restored, parent, step));
        }
    }

    private void report(Pair pair, String running, String restored) {
        differences.add(path(pair) + " is " + running + " in the running engine, but " + restored + " after a restore");
    }

    private static String path(Pair pair) {
        final Pair parent = pair.parent();
        if (parent == null) {
            return "host";
        }
        return path(parent)
                + switch (pair.step()) {
                    case Field field -> "." + field.getName();
                    case PermittedDifferences.Rule rule -> "." + String.join("+", rule.fields());
                    default -> "[" + pair.step() + "]";
                };
    }

    private static String text(@Nullable Object value) {
        if (value != null && hasFields(value)) {
            return "a " + value.getClass().getSimpleName();
        }
        final String bracketed = Arrays.deepToString(new Object[] {value});
        return bracketed.substring(1, Math.min(bracketed.length() - 1, MAX_VALUE_LENGTH));
    }
}
