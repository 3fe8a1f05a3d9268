package io.lockstep.archivetools.export;

import io.lockstep.codecs.Csv;
import java.io.BufferedWriter;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Comma-separated text, names first. */
final class CsvFile implements Format.TableFile {
    private final BufferedWriter file;

    CsvFile(Path path, List<RecordComponent> columns) throws IOException {
        file = Files.newBufferedWriter(path);
        file.write(columns.stream().map(RecordComponent::getName).collect(Collectors.joining(",")));
        file.newLine();
    }

    @Override
    public void write(List<@Nullable Object> row) throws IOException {
        file.write(row.stream().map(CsvFile::cell).collect(Collectors.joining(",")));
        file.newLine();
    }

    private static String cell(@Nullable Object value) {
        final String text = switch (value) {
            case null -> "";
            case BigDecimal number -> number.toPlainString();
            default -> value.toString();
        };
        return Csv.field(text);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
