package io.lockstep.edge.store;

import com.fasterxml.jackson.databind.JavaType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.type.LongDataType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The edge's history up to one log position, in an H2 MVStore file. A commit is atomic, so a crash leaves the previous one. It is not
 * fsynced, because the log can replace whatever is lost. One thread writes at a time, and any thread may read.
 */
public final class HistoryStore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryStore.class);

    /** The number in this name changes with any row that an earlier or later release would misread; the store is then rebuilt. */
    private static final String CHECKPOINT = "checkpoint-1";

    private static final int CACHE_MB = 2;
    private static final int MIN_FILL_PERCENT = 60;
    private static final int COMPACTED_BYTES = 1 << 20;

    /** The log entry up to which the store is complete. Its timestamp tells it from an entry of a restored log. */
    public record Checkpoint(String cell, long position, long timeNs) {}

    private final MVStore database;
    private volatile @Nullable StoreException failure;

    private HistoryStore(Path file) {
        final MVStore.Builder builder =
                new MVStore.Builder().fileName(file.toAbsolutePath().toString()).cacheSize(CACHE_MB);
        database = builder.autoCommitDisabled().autoCommitBufferSize(0).open();
    }

    /**
     * Opens or creates a file, and replaces one that is damaged.
     *
     * @throws IOException if it cannot be written, or another process has it open
     */
    public static HistoryStore open(Path file) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
        try {
            return new HistoryStore(file);
        } catch (RuntimeException e) {
            if (e instanceof MVStoreException cause && cause.getErrorCode() == DataUtils.ERROR_FILE_LOCKED) {
                throw new IOException("another edge is using it: give each edge its own directory", e);
            } else if (!new StoreException(e).isDamage()) {
                throw new IOException(e.getMessage(), e);
            }
            LOG.warn("{} is damaged, and is rebuilt from the log: {}", file, e.toString());
            return create(file);
        }
    }

    /** Replaces a file by an empty store. The old one is kept, because the log may no longer have all that it holds. */
    public static HistoryStore create(Path file) throws IOException {
        if (Files.exists(file)) {
            Files.move(file, file.resolveSibling(file.getFileName() + ".damaged"), StandardCopyOption.REPLACE_EXISTING);
        }
        try {
            return new HistoryStore(file);
        } catch (RuntimeException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** @param parameters of a generic type */
    public <T> Table<T> table(String name, Class<? super T> type, Class<?>... parameters) {
        final JavaType rowType = RowCodec.type(type, parameters);
        return new Table<>(this, rows(name), RowCodec::encode, (key, row) -> RowCodec.decode(key, row, rowType));
    }

    private MVMap<Long, byte[]> rows(String name) {
        return call(() -> database.openMap(
                name,
                new MVMap.Builder<Long, byte[]>().keyType(LongDataType.INSTANCE).valueType(RowCodec.INSTANCE)));
    }

    /** Writes a table of one row. */
    public void write(String name, Object value) {
        this.<Object>table(name, Object.class).put(0, value);
    }

    public <T> T read(String name, Class<T> type) {
        return this.<T>table(name, type).get(0);
    }

    /** Reads a table of one row that an earlier release may not have written. */
    public <T> Optional<T> find(String name, Class<T> type) {
        return tables(name).contains("") ? Optional.of(read(name, type)) : Optional.empty();
    }

    /** The rest of each table name that has this prefix. */
    public List<String> tables(String prefix) {
        return call(() -> database.getMapNames().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .toList());
    }

    public void drop(String name) {
        run(() -> database.removeMap(rows(name)));
    }

    /** Null if the store is empty, or has another format. */
    public @Nullable Checkpoint checkpoint() {
        return find(CHECKPOINT, Checkpoint.class).orElse(null);
    }

    public void commit(Checkpoint checkpoint) {
        write(CHECKPOINT, checkpoint);
        run(() -> {
            database.compact(MIN_FILL_PERCENT, COMPACTED_BYTES);
            database.commit();
        });
    }

    public void clear() {
        tables("").forEach(this::drop);
        run(database::commit);
    }

    /** Null while the store is usable. */
    public @Nullable StoreException failure() {
        return failure;
    }

    /** Any exception of the step makes the store unusable. */
    public void run(Runnable step) {
        call(() -> {
            step.run();
            return true;
        });
    }

    <T> T call(Supplier<T> step) {
        StoreException known = failure;
        if (known == null) {
            try {
                return step.get();
            } catch (StoreException e) {
                throw e;
            } catch (RuntimeException e) {
                known = new StoreException(e);
                failure = known;
            }
        }
        throw known;
    }

    /** Discards what is not committed. */
    @Override
    public void close() {
        try {
            if (failure == null && !database.hasUnsavedChanges()) {
                database.close();
            }
        } catch (RuntimeException e) {
            LOG.warn("cannot close the history store: {}", e.toString());
        } finally {
            database.closeImmediately();
        }
    }
}
