package io.lockstep.services.restore;

import static io.lockstep.services.restore.Fields.call;
import static io.lockstep.services.restore.Fields.callNullable;
import static io.lockstep.services.restore.Fields.find;
import static io.lockstep.services.restore.Fields.get;
import static io.lockstep.services.restore.Fields.getInt;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The content of the engine's containers, without their layout in memory. */
final class Contents {
    private Contents() {}

    /** The part of each array that the field {@code size} counts. */
    static Object[] used(Object owner, int valuesPerElement, String... arrays) {
        return Stream.of(arrays)
                .map(name -> slice(get(owner, name), 0, valuesPerElement * getInt(owner, "size")))
                .toArray();
    }

    /** Each whole array, from the index {@code next} on. */
    static Object[] rotated(Object owner, String... arrays) {
        return Stream.of(arrays)
                .map(name -> get(owner, name))
                .map(array -> slice(array, getInt(owner, "next"), Array.getLength(array)))
                .toArray();
    }

    /** Continues at the array's beginning when it reaches the end. */
    private static Object slice(Object array, int from, int count) {
        final Object slice = Array.newInstance(array.getClass().componentType(), count);
        final int beforeEnd = Math.min(count, Array.getLength(array) - from);
        System.arraycopy(array, from, slice, 0, beforeEnd);
        System.arraycopy(array, 0, slice, beforeEnd, count - beforeEnd);
        return slice;
    }

    static List<Object> chain(@Nullable Object first, String link) {
        final List<Object> elements = new ArrayList<>();
        for (Object each = first; each != null; each = find(each, link)) {
            elements.add(each);
        }
        return elements;
    }

    /** The greatest cursor matters only while it is not forgotten. */
    static Object[] ofSeenIds(Object seen) {
        final int first = getInt(seen, "first");
        final int size = getInt(seen, "size");
        return new Object[] {
            slice(get(seen, "ids"), first, size),
            slice(get(seen, "cursors"), first, size),
            Math.max((Long) get(seen, "greatest"), (Long) get(seen, "forgotten"))
        };
    }

    static List<Object> ofBookings(Object bookings) {
        final long[] timesNs = (long[]) get(bookings, "venueTimesNs");
        final byte[] legCounts = (byte[]) get(bookings, "legCounts");
        final int[] ledgerIndexes = (int[]) get(bookings, "ledgerIndexes");
        final int maxLegs = ledgerIndexes.length / timesNs.length;
        final List<Object> values = new ArrayList<>();
        for (int age = 0; age < getInt(bookings, "size"); age++) {
            final int index = (getInt(bookings, "oldest") + age) % timesNs.length;
            values.add(timesNs[index]);
            values.add(slice(ledgerIndexes, index * maxLegs, legCounts[index]));
            values.add(slice(get(bookings, "amountsUnits"), index * maxLegs, legCounts[index]));
        }
        return values;
    }

    static Map<Object, Object> ofOrderIndex(Object index) {
        final Map<Object, Object> byId = new TreeMap<>();
        for (Object first : (Object[]) get(index, "places")) {
            chain(first, "samePlace").forEach(order -> byId.put(get(order, "orderId"), order));
        }
        return byId;
    }

    /** For {@code Slots} of lists, each of which is created for its first element, and stays when it is empty again. */
    static Object[] withoutEmpty(Object slots, Function<Object, Object> size) {
        return Arrays.stream((Object[]) get(slots, "things"))
                .map(list -> list == null || size.apply(list).equals(0) ? null : list)
                .toArray();
    }

    static Map<String, Object> ofHedges(Object hedges) {
        final Map<String, Object> byOwnerAndShard = new TreeMap<>();
        for (Object position : chain(find(hedges, "head"), "next")) {
            final Object shard = call(call(position, "first"), "shard");
            byOwnerAndShard.put(call(position, "ownerId") + " on " + call(shard, "shardId"), position);
        }
        return byOwnerAndShard;
    }

    static Object ofMarginWatch(Object watch) {
        final long revision =
                (Long) call(get(watch, "hedges"), "revision") + (Long) call(get(watch, "sums"), "revision");
        if (revision != (Long) get(watch, "revision")) {
            callNullable(watch, "findWallets");
        }
        return get(watch, "wallets");
    }

    /** Timers fire by deadline and id, whatever the heap's shape. A search by kind and subject has at most one result. */
    static Map<Long, Object> ofTimers(Object timers) {
        final Map<Long, Object> byId = new TreeMap<>();
        for (long id : Arrays.copyOf((long[]) get(timers, "ids"), getInt(timers, "size"))) {
            byId.put(id, new Object[] {
                call(timers, "deadlineNs", id), call(timers, "kind", id), call(timers, "subject", id)
            });
        }
        return byId;
    }
}
