package io.lockstep.venue.exchange.ledger;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;

/** Reads a part of a ledger. */
public final class LedgerReader {
    /** The end of a line. Its text identifies the ledger, because it has a number and a time in nanoseconds. */
    public record Mark(long lines, long bytes, String lastLine) {
        public static final Mark BEGINNING = new Mark(0, 0, "");

        public boolean isIn(Path file) throws IOException {
            final byte[] expected = lastLine.getBytes(StandardCharsets.UTF_8);
            try (InputStream in = Files.newInputStream(file)) {
                final long offset = bytes - expected.length;
                return in.skip(offset) == offset && Arrays.equals(in.readNBytes(expected.length), expected);
            }
        }
    }

    private LedgerReader() {}

    /**
     * Reads complete lines, and stops before the first fact that is later than {@code untilNs}.
     *
     * @throws IOException if a line is invalid, or the reader rejects its fact
     */
    public static Mark read(Path file, Mark from, long untilNs, Consumer<Fact> reader) throws IOException {
        Mark end = from;
        final ByteArrayOutputStream line = new ByteArrayOutputStream();
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(from.bytes);
            final byte[] block = new byte[1 << 16];
            for (int length = in.read(block); length > 0; length = in.read(block)) {
                int start = 0;
                for (int i = 0; i < length; i++) {
                    if (block[i] != '\n') {
                        continue;
                    }
                    line.write(block, start, i + 1 - start);
                    start = i + 1;
                    final Fact fact = FactJson.read(line.toByteArray(), end.lines + 1);
                    if (fact.timeNs() > untilNs) {
                        return end;
                    }
                    reader.accept(fact);
                    end = new Mark(end.lines + 1, end.bytes + line.size(), line.toString(StandardCharsets.UTF_8));
                    line.reset();
                }
                line.write(block, start, length - start);
            }
        } catch (IOException | RuntimeException failure) {
            throw new IOException(file + ", line " + (end.lines + 1) + ": " + failure.getMessage(), failure);
        }
        return end;
    }

    /** A fact as a line without a number. */
    public static String format(Fact fact) {
        return new String(FactJson.write(0, fact), StandardCharsets.UTF_8);
    }

    /** The inverse of {@link #format}. */
    public static Fact parse(String line) throws IOException {
        return FactJson.read(line.getBytes(StandardCharsets.UTF_8), 0);
    }
}
