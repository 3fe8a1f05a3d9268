package io.lockstep.codecs;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes CSV (RFC 4180) that is safe to open in a spreadsheet: text is never evaluated as a formula. */
public final class Csv {
    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]+(?:\\.[0-9]+)?(?:[eE][+-]?[0-9]+)?");
    private static final Pattern FORMULA_START = Pattern.compile("[\\t\\r\\n]|\\s*[=+@-]");

    /** Includes the separators that spreadsheets of other locales split at. */
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[,;\"\\t\\r\\n]");

    private Csv() {}

    /** One field. Text that a spreadsheet would evaluate gets a leading apostrophe; signed numbers stay numbers. */
    public static String field(String text) {
        final boolean isFormula =
                FORMULA_START.matcher(text).lookingAt() && !NUMBER.matcher(text).matches();
        final String safe = isFormula ? "'" + text : text;
        return NEEDS_QUOTES.matcher(safe).find() ? '"' + safe.replace("\"", "\"\"") + '"' : safe;
    }

    /** One row, without its line break. */
    public static String row(List<String> fields) {
        return fields.stream().map(Csv::field).collect(Collectors.joining(","));
    }
}
