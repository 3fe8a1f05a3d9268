package io.lockstep.services.restore;

import static io.lockstep.services.restore.Fields.call;
import static io.lockstep.services.restore.Fields.callNullable;
import static io.lockstep.services.restore.Fields.find;
import static io.lockstep.services.restore.Fields.get;
import static io.lockstep.services.restore.Fields.getInt;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the engine's cached sums that differ from a scan of all shards. */
final class CachedSums {
    private CachedSums() {}

    /** Leaves out the sums of a strategy that has a new definition, because their next use discards them. */
    static @Nullable String errorsOfScopes(Object portfolio) {
        return errorsIn(((Map<?, ?>) get(portfolio, "byScope"))
                .values().stream()
                        .filter(sums -> isCurrent(find(sums, "strategy"), get(portfolio, "strategies")))
                        .toArray());
    }

    @SuppressWarnings("ReferenceEquality") // as in the engine
    private static boolean isCurrent(@Nullable Object slot, Object registry) {
        return slot == null || slot == callNullable(registry, "find", getInt(slot, "strategyId"));
    }

    /** Null if there is none. */
    static @Nullable String errorsIn(Object cache) {
        final List<String> errors = sumsIn(cache)
                .filter(sum -> !call(sum, "total").equals(scan(sum)))
                .map(sum -> "a cached sum of " + call(sum, "total") + " instead of " + scan(sum))
                .toList();
        return errors.isEmpty() ? null : errors.toString();
    }

    /** The caches are maps of sums, or of nested classes that group some. */
    private static Stream<Object> sumsIn(@Nullable Object value) {
        return switch (value) {
            case null -> Stream.empty();
            case Map<?, ?> map -> sumsIn(map.values().toArray());
            case Object[] array -> Arrays.stream(array).flatMap(CachedSums::sumsIn);
            case Object sum when sum.getClass().getSimpleName().equals("IncrementalSum") -> Stream.of(sum);
            case Object group
            when group.getClass().isMemberClass() ->
                Fields.of(group.getClass()).stream().flatMap(field -> sumsIn(Fields.read(group, field)));
            default -> Stream.empty();
        };
    }

    /** The superclass defines the result, and caches nothing. */
    private static Object scan(Object sum) {
        final Constructor<?> uncached = sum.getClass().getSuperclass().getDeclaredConstructors()[0];
        uncached.setAccessible(true);
        try {
            return call(uncached.newInstance(get(sum, "shards"), get(sum, "filter"), get(sum, "terms")), "total");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
