package io.lockstep.marketfiles.text;

import dev.hardwood.InputFile;
import dev.hardwood.reader.ParquetFileReader;
import dev.hardwood.reader.RowReader;
import dev.hardwood.schema.ColumnSchema;
import java.io.IOException;
import java.nio.file.Path;

/** The rows of a Parquet file with flat columns. */
final class ParquetStream extends RecordStream {
    private final ParquetFileReader file;
    private final RowReader rows;
    private final int columns;
    private long count;

    /** @throws IOException if the file is corrupt or has nested columns */
    ParquetStream(Path path) throws IOException {
        super(Format.PARQUET);
        try {
            file = ParquetFileReader.open(InputFile.of(path));
        } catch (RuntimeException e) {
            throw corrupt(Format.PARQUET, e);
        }
        if (!file.getFileSchema().isFlatSchema()) {
            file.close();
            throw new IOException("nested Parquet columns are not supported: save the table with flat columns");
        }
        rows = file.rowReader();
        columns = file.getFileSchema().getColumnCount();
        addLine(file.getFileSchema().getColumns().stream()
                .map(ColumnSchema::name)
                .toList());
    }

    @Override
    boolean writeRecord() throws IOException {
        if (!rows.hasNext()) {
            return false;
        }
        rows.next();
        for (int i = 0; i < columns; i++) {
            add(rows.getValue(i));
        }
        endLine();
        count++;
        return true;
    }

    /** The fraction of the rows that has been read. */
    double progress() {
        return (double) count / Math.max(1, file.getFileMetaData().numRows());
    }

    @Override
    public void close() throws IOException {
        rows.close();
        file.close();
    }
}
