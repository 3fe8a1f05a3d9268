import dev.hardwood.OutputFile;
import dev.hardwood.metadata.CompressionCodec;
import dev.hardwood.metadata.LogicalType;
import dev.hardwood.metadata.PhysicalType;
import dev.hardwood.metadata.RepetitionType;
import dev.hardwood.schema.FileSchema;
import dev.hardwood.writer.ParquetFileWriter;
import dev.hardwood.writer.RowWriter;
import dev.hardwood.writer.WriterConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Converts a CSV file to Parquet with text columns. The arguments are the CSV file, the Parquet file and the codec. */
final class ParquetCandles {
    public static void main(String[] args) throws IOException {
        final List<String> lines = Files.readAllLines(Path.of(args[0]));
        final FileSchema.Builder schema = FileSchema.builder("candle");
        for (final String name : lines.getFirst().split(",")) {
            schema.addColumn(name, PhysicalType.BYTE_ARRAY, RepetitionType.REQUIRED, LogicalType.string());
        }
        final WriterConfig config =
                WriterConfig.builder().codec(CompressionCodec.valueOf(args[2])).build();
        try (ParquetFileWriter file =
                ParquetFileWriter.create(OutputFile.of(Path.of(args[1])), schema.build(), config)) {
            final RowWriter rows = file.rowWriter();
            for (final String line : lines.subList(1, lines.size())) {
                final String[] values = line.split(",");
                rows.writeRow(row -> {
                    for (int i = 0; i < values.length; i++) {
                        row.setString(i, values[i]);
                    }
                });
            }
        }
    }
}
