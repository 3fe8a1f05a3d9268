package io.lockstep.backtest.report;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table of a result, the same in JSON, CSV and HTML.
 *
 * @param columns the names of the JSON fields and CSV columns
 * @param rows a cell is a String, a BigDecimal, or null for an undefined number
 */
public record Table(List<String> columns, List<List<@Nullable Object>> rows) {
    /** A cell as plain text; an undefined number is empty. */
    public static String text(@Nullable Object cell) {
        return cell == null ? "" : cell instanceof BigDecimal number ? number.toPlainString() : cell.toString();
    }
}
