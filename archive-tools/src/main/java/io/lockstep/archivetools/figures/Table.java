package io.lockstep.archivetools.figures;

import io.lockstep.codecs.Csv;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table of a result, the same in JSON, CSV and HTML.
 *
 * @param columns the names of the JSON fields and CSV columns
 * @param rows a cell is a String, a BigDecimal, or null for an undefined number
 */
public record Table(List<String> columns, List<List<@Nullable Object>> rows) {
    /** A spreadsheet shows such an integer as it is written. */
    private static final Pattern SHORT_INTEGER = Pattern.compile("0|[1-9][0-9]{0,14}");

    private static final Pattern LIKE_A_NUMBER = Pattern.compile("[+-]?[0-9.]+(?:[eE][+-]?[0-9]+)?");

    /** The header and the rows, without line breaks. */
    public Stream<String> csv() {
        return Stream.concat(Stream.of(Csv.row(columns)), rows.stream().map(Table::csv));
    }

    /** Text that a spreadsheet would evaluate, or change as a number, gets a leading apostrophe. */
    public static String csv(List<@Nullable Object> row) {
        return Csv.row(row.stream()
                .map(cell -> cell instanceof String text
                                && LIKE_A_NUMBER.matcher(text).matches()
                                && !SHORT_INTEGER.matcher(text).matches()
                        ? "'" + text
                        : text(cell))
                .toList());
    }

    /** A cell as plain text; an undefined number is empty. */
    public static String text(@Nullable Object cell) {
        return cell == null ? "" : cell instanceof BigDecimal number ? number.toPlainString() : cell.toString();
    }
}
