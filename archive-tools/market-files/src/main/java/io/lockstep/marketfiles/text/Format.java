package io.lockstep.marketfiles.text;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** How a table is stored, after decompression. It is detected from the content, not from the file name. */
enum Format {
    CSV("CSV"),
    JSON("JSON"),
    PARQUET("Parquet"),
    FEATHER("Feather");

    /** Does not match a CSV header such as {@code [Date],[Open]}. */
    private static final Pattern JSON_START =
            Pattern.compile("\\s*(?:\\{\\s*[\"}]|\\[\\s*(?:[\\[{\\]]|\"?\\d[^\\]]*,))");

    private final String label;

    Format(String label) {
        this.label = label;
    }

    /** @param head the first bytes of the decompressed file */
    static Format of(byte[] head) {
        final String text = new String(head, StandardCharsets.ISO_8859_1);
        if (text.startsWith("PAR1")) {
            return PARQUET;
        }
        if (text.startsWith("ARROW1")) {
            return FEATHER;
        }
        return JSON_START.matcher(text).lookingAt() ? JSON : CSV;
    }

    /** Names a line of the table as the user finds it in the file. */
    String place(long line) {
        return this == CSV ? "line " + line : "record " + (line - 1);
    }

    @Override
    public String toString() {
        return label;
    }
}
