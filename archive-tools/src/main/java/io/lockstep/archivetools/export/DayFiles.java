package io.lockstep.archivetools.export;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Writes rows into a file for each day: {@code fills/day=2026-12-17/fills.csv}, as DuckDB and others read it. A day's file takes the
 * place of an older one when it is whole.
 */
final class DayFiles implements AutoCloseable {
    private static final String UNFINISHED = ".part";

    private final Path folder;
    private final String name;
    private final Format format;
    private final List<RecordComponent> columns;
    private @Nullable LocalDate day;
    private Path path;
    private Format.@Nullable TableFile file;
    private long rows;

    DayFiles(Path directory, Table table, Format format) {
        this.format = format;
        name = table.name().toLowerCase(Locale.ROOT);
        folder = directory.resolve(name);
        path = folder;
        columns = Arrays.asList(table.row().getRecordComponents());
        columns.forEach(column -> column.getAccessor().setAccessible(true));
    }

    void write(Table.Row row) {
        try {
            final List<@Nullable Object> values = new ArrayList<>(columns.size());
            for (final RecordComponent column : columns) {
                values.add(column.getAccessor().invoke(row));
            }
            file(day(row.time())).write(values);
            rows++;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the components of an export record", e);
        }
    }

    /** Nothing of an earlier day comes any more. */
    void begin(Instant first) {
        day = day(first);
    }

    private static LocalDate day(Instant time) {
        return time.atZone(ZoneOffset.UTC).toLocalDate();
    }

    /** Leaders' clocks may differ at midnight: what is of the day before belongs to the one that has begun. */
    private Format.TableFile file(LocalDate rowDay) throws IOException {
        final Format.TableFile open = file;
        final LocalDate newDay = day == null || rowDay.isAfter(day) ? rowDay : day;
        if (open != null && newDay.equals(day)) {
            return open;
        }
        finish();
        final Path partition = folder.resolve("day=" + newDay);
        Files.createDirectories(partition);
        path = partition.resolve(name + format.ending());
        final Format.TableFile next = format.create(unfinished(), columns);
        day = newDay;
        file = next;
        return next;
    }

    private Path unfinished() {
        return path.resolveSibling(path.getFileName() + UNFINISHED);
    }

    /** All rows of the day are written. */
    void finish() throws IOException {
        if (file != null) {
            file.close();
            file = null;
            Files.move(unfinished(), path, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    long rows() {
        return rows;
    }

    /** Leaves nothing of a day that is not finished. */
    @Override
    public void close() throws IOException {
        if (file != null) {
            try {
                file.close(); // fails where the disk is full
            } finally {
                Files.deleteIfExists(unfinished());
            }
        }
    }
}
