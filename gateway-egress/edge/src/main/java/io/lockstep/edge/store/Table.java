package io.lockstep.edge.store;

import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.h2.mvstore.MVMap;

/** Rows ordered by a number. Every method can throw {@link StoreException}. */
public final class Table<T> {
    private final HistoryStore store;
    private final MVMap<Long, byte[]> rows;
    private final BiFunction<Long, T, byte[]> encode;
    private final BiFunction<Long, byte[], T> decode;

    Table(
            HistoryStore store,
            MVMap<Long, byte[]> rows,
            BiFunction<Long, T, byte[]> encode,
            BiFunction<Long, byte[], T> decode) {
        this.store = store;
        this.rows = rows;
        this.encode = encode;
        this.decode = decode;
    }

    /** The same rows as another type. */
    public <U> Table<U> as(Function<T, U> fromRow, Function<U, T> toRow) {
        return new Table<>(store, rows, (key, value) -> encode.apply(key, toRow.apply(value)), decode.andThen(fromRow));
    }

    public void put(long key, T value) {
        store.run(() -> rows.put(key, encode.apply(key, value)));
    }

    /** A missing row counts as damage. */
    public T get(long key) {
        return store.call(() -> decode.apply(key, Objects.requireNonNull(rows.get(key), "a row is missing")));
    }

    public List<Long> keys() {
        return store.call(() -> List.copyOf(rows.keySet()));
    }

    public List<T> all() {
        return keys().stream().map(this::get).toList();
    }

    /** 0 if the table is empty. */
    public long lastKey() {
        return store.call(() -> rows.isEmpty() ? 0 : rows.lastKey());
    }

    public void removeBefore(long key) {
        store.run(() -> {
            for (Long first = rows.firstKey(); first != null && first < key; first = rows.firstKey()) {
                rows.remove(first);
            }
        });
    }

    public void retain(LongPredicate isKept) {
        store.run(() -> keys().stream().filter(key -> !isKept.test(key)).forEach(rows::remove));
    }
}
