package io.lockstep.backtest.page;

import io.lockstep.archivetools.UnitWords;
import io.lockstep.archivetools.page.Html;
import io.lockstep.backtest.report.Table;
import io.lockstep.backtest.report.Words;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes a table of a result as HTML, with its numbers rounded for reading. The CSV files have the exact values. */
final class HtmlTable {
    private static final int MAX_ROWS = 500;
    private static final Set<String> TIMES = Set.of("entry", "exit", "time");
    private static final Set<String> PNL = Set.of("profit", "realised", "unrealised", "open", "funding", "expectancy");
    private static final Map<String, String> HEADINGS = Map.of(
            "buyAndHoldPart", "buy and hold",
            "heldSeconds", "average duration",
            "open", "unrealised",
            "won", "winners");

    private HtmlTable() {}

    /** An empty table is left out. */
    static void write(Html page, String title, Table table) {
        final List<List<@Nullable Object>> rows = table.rows();
        if (rows.isEmpty()) {
            return;
        }
        page.element("h2", rows.size() > MAX_ROWS ? title + ": the first " + MAX_ROWS : title)
                .raw("<div class=\"scroll\"><table class=\"rows\"><tr>");
        final List<String> columns = table.columns();
        for (int i = 0; i < columns.size(); i++) {
            page.element("th", rows.getFirst().get(i) instanceof String ? "" : "number", heading(columns.get(i)));
        }
        page.raw("</tr>");
        for (final List<@Nullable Object> row : rows.subList(0, Math.min(MAX_ROWS, rows.size()))) {
            page.raw("<tr>");
            for (int i = 0; i < columns.size(); i++) {
                cell(page, columns.get(i), row.get(i));
            }
            page.raw("</tr>");
        }
        page.raw("</table></div>");
    }

    private static String heading(String column) {
        return HEADINGS.getOrDefault(column, column.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT));
    }

    private static void cell(Html page, String column, @Nullable Object value) {
        switch (value) {
            case null -> page.element("td", "number", "–");
            case BigDecimal number
            when PNL.contains(column) ->
                page.element(
                        "td",
                        "number " + Page.sign(number.signum()),
                        Words.signed(number.movePointRight(8).longValue()));
            case BigDecimal number -> page.element("td", "number", number(column, number));
            default -> page.element("td", TIMES.contains(column) ? time(value.toString()) : value.toString());
        }
    }

    private static String number(String column, BigDecimal number) {
        return switch (column) {
            case "winRate", "buyAndHoldPart" -> Words.percent(number.doubleValue());
            case "profitFactor" -> Words.number(number.doubleValue());
            case "heldSeconds" -> UnitWords.duration(number.movePointRight(9).longValue());
            case "fee", "fees" ->
                Words.signed(number.movePointRight(8).longValue()).replace("+", "");
            default -> number.toPlainString();
        };
    }

    /** To the millisecond. */
    private static String time(String iso) {
        return iso.replace('T', ' ').replaceFirst("(\\.\\d{3})\\d*", "$1").replace("Z", "");
    }
}
