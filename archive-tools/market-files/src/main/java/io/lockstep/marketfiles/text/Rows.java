package io.lockstep.marketfiles.text;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Splits a stream of bytes into rows and fields, without copying: a field is a place in {@link #bytes()}, good until the
 * next row. Lines end with LF, CR or both. A field in quotes may hold separators, line ends and doubled quotes.
 */
final class Rows implements Closeable {
    /** A longer row is no row of a table. */
    static final int ROW_BYTES_MAX = 1 << 20;

    private static final int BUFFER_BYTES = 1 << 16;
    /** Enough for a sample. More would convert records of JSON, Parquet and Feather files in vain. */
    private static final int FIRST_READ_BYTES = 12_000;

    private static final int FIELDS_AT_FIRST = 32;

    private final TextFile file;
    private final Content content;
    private final byte separator;

    private byte[] buffer = new byte[BUFFER_BYTES];
    private int next;
    private int limit;
    private boolean isAtEnd;

    private int[] begins = new int[FIELDS_AT_FIRST];
    private int[] ends = new int[FIELDS_AT_FIRST];
    private int count;
    private long line;
    private long nextLine = 1;
    private int linesInQuotes;

    Rows(TextFile file, char separator) throws IOException {
        this.file = file;
        this.content = file.content();
        this.separator = (byte) separator;
    }

    /**
     * Goes to the next row; one without anything has a single empty field.
     *
     * @return false if there is none
     */
    boolean next() throws IOException {
        while (!split()) {
            if (isAtEnd) {
                if (next < limit) {
                    throw new MarketFileException(
                            file,
                            nextLine,
                            "a quoted field is never closed: add the closing quote, or download the file again if it is truncated");
                }
                return false;
            }
            fill();
        }
        return true;
    }

    /** Whether a whole row stood in the buffer. If not, nothing has changed. */
    private boolean split() {
        final byte[] bytes = buffer;
        int at = next;
        count = 0;
        linesInQuotes = 0;
        while (at < limit) {
            final int quote = bytes[at] <= '"' ? openingQuote(at) : limit;
            if (quote < limit) {
                at = addQuoted(at, quote);
            } else {
                final int begin = at;
                while (at < limit && bytes[at] != separator && bytes[at] != '\n' && bytes[at] != '\r') {
                    at++;
                }
                add(begin, at);
            }
            if (at >= limit) {
                return false;
            }
            if (bytes[at] != separator) {
                return endRow(at);
            }
            at++;
        }
        return false;
    }

    /** Where a field that begins here has its quote, behind spaces perhaps; the limit if it is not quoted. */
    private int openingQuote(int begin) {
        int at = begin;
        while (at < limit && buffer[at] == ' ') {
            at++;
        }
        return at < limit && buffer[at] == '"' ? at : limit;
    }

    /** @return where the separator or line end behind it is */
    private int addQuoted(int begin, int quote) {
        int at = quote + 1;
        while (at < limit && (buffer[at] != '"' || (at + 1 < limit && buffer[at + 1] == '"'))) {
            linesInQuotes += buffer[at] == '\n' ? 1 : 0;
            at += buffer[at] == '"' ? 2 : 1;
        }
        final int closing = at;
        at++;
        while (at < limit && buffer[at] == ' ') {
            at++;
        }
        if (at >= limit || isEndOfField(at)) {
            add(quote + 1, closing);
            return at;
        }
        while (at < limit && !isEndOfField(at)) {
            at++;
        }
        add(begin, at); // a quote in the middle of a text
        return at;
    }

    private boolean isEndOfField(int at) {
        return buffer[at] == separator || buffer[at] == '\n' || buffer[at] == '\r';
    }

    private boolean endRow(int at) {
        int end = at + 1;
        if (buffer[at] == '\r') {
            if (end == limit && !isAtEnd) {
                return false; // its LF may follow
            }
            end += end < limit && buffer[end] == '\n' ? 1 : 0;
        }
        next = end;
        line = nextLine;
        nextLine += 1 + linesInQuotes;
        return true;
    }

    /** Spaces around it are no part of a field. */
    private void add(int begin, int end) {
        if (count == begins.length) {
            begins = Arrays.copyOf(begins, 2 * count);
            ends = Arrays.copyOf(ends, 2 * count);
        }
        int first = begin;
        while (first < end && buffer[first] == ' ') {
            first++;
        }
        int last = end;
        while (last > first && buffer[last - 1] == ' ') {
            last--;
        }
        begins[count] = first;
        ends[count] = last;
        count++;
    }

    private void fill() throws IOException {
        final int kept = limit - next;
        if (kept == buffer.length) {
            if (kept >= ROW_BYTES_MAX) {
                throw new MarketFileException(
                        file,
                        nextLine,
                        "the row is longer than " + ROW_BYTES_MAX
                                + " bytes: check that the file is a table and that its quotes are closed");
            }
            buffer = Arrays.copyOf(buffer, 2 * kept);
        }
        System.arraycopy(buffer, next, buffer, 0, kept);
        next = 0;
        limit = kept;
        final int read = read();
        limit += read;
        if (read == 0) {
            isAtEnd = true;
            if (limit > 0 && buffer[limit - 1] != '\n' && buffer[limit - 1] != '\r') {
                buffer[limit++] = '\n';
            }
        }
    }

    private int read() throws IOException {
        try {
            return content.bytes()
                    .readNBytes(buffer, limit, nextLine == 1 && limit == 0 ? FIRST_READ_BYTES : buffer.length - limit);
        } catch (IOException e) {
            throw file.named(e);
        }
    }

    /** The fraction of the file that has been read. */
    double progress() {
        return content.progress().getAsDouble();
    }

    byte[] bytes() {
        return buffer;
    }

    /** Whether it says nothing: separators and spaces only, or a comment. */
    boolean isEmpty() {
        for (int i = 0; i < count; i++) {
            if (!Texts.isBlank(buffer, begins[i], ends[i])) {
                return buffer[begins[0]] == '#';
            }
        }
        return true;
    }

    /** How many fields the row has. */
    int count() {
        return count;
    }

    int begin(int field) {
        return begins[field];
    }

    int end(int field) {
        return ends[field];
    }

    /** Where the row begins, from 1. */
    long line() {
        return line;
    }

    /** For people, and for what is no number. */
    String text(int field) {
        return new String(buffer, begins[field], ends[field] - begins[field], StandardCharsets.UTF_8)
                .replace("\"\"", "\"")
                .strip();
    }

    @Override
    public void close() throws IOException {
        content.close();
    }
}
