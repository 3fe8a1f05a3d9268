package io.lockstep.marketfiles.text;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Presents the records of a JSON, Parquet or Feather file as CSV, so that one parser interprets every format. The first line holds
 * the column names and is empty if there are none; record N is on line N + 1.
 */
abstract class RecordStream extends ChunkedStream {
    private static final int CHUNK_CHARS = 1 << 12;
    private static final long SECOND_NS = 1_000_000_000;

    /** From 1973 on, a count of nanoseconds is recognised as such, and is faster to parse than a date. */
    private static final long MIN_UNIX_SECONDS = 100_000_000;

    /** Every whole number below this is exact in a double. */
    private static final double MAX_EXACT = 0x1p53;

    private final Format format;
    private final StringBuilder text = new StringBuilder();
    private boolean isLineEmpty = true;

    RecordStream(Format format) {
        this.format = format;
    }

    /** Writes the next record with {@link #add} and {@link #endLine}; false at the end of the file. */
    abstract boolean writeRecord() throws IOException;

    /** The libraries report corrupt files with unchecked exceptions. */
    static IOException corrupt(Format format, RuntimeException e) {
        return new IOException("it is not a valid " + format + " file (" + e + "): download or export it again", e);
    }

    @Override
    final Optional<byte[]> next() throws IOException {
        try {
            boolean hasMore = true;
            while (hasMore && text.length() < CHUNK_CHARS) {
                hasMore = writeRecord();
            }
        } catch (RuntimeException e) {
            throw corrupt(format, e);
        }
        if (text.isEmpty()) {
            return Optional.empty();
        }
        final byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        text.setLength(0);
        return Optional.of(bytes);
    }

    final void addLine(List<String> fields) {
        fields.forEach(this::add);
        endLine();
    }

    final void endLine() {
        text.append('\n');
        isLineEmpty = true;
    }

    final void add(@Nullable Object value) {
        text.append(isLineEmpty ? "" : ",");
        isLineEmpty = false;
        switch (value) {
            case null -> {}
            case Instant time
            when time.getEpochSecond() > MIN_UNIX_SECONDS ->
                text.append(time.getEpochSecond() * SECOND_NS + time.getNano());
            case Double number -> addDouble(number);
            case Number number -> text.append(number);
            default -> addText(value.toString());
        }
    }

    /** Times and ids are often stored as doubles, and must not get an exponent. */
    private void addDouble(double number) {
        final boolean isPlain = Math.abs(number) >= 1e7 && Math.abs(number) < MAX_EXACT;
        text.append(isPlain ? BigDecimal.valueOf(number).toPlainString() : Double.toString(number));
    }

    /** Line breaks become spaces, so that line numbers count records. */
    private void addText(String value) {
        final String line = value.replace('\n', ' ').replace('\r', ' ');
        if (line.indexOf(',') < 0 && line.indexOf('"') < 0) {
            text.append(line);
        } else {
            text.append('"').append(line.replace("\"", "\"\"")).append('"');
        }
    }
}
