package io.lockstep.archivetools.figures;

import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.page.HtmlTable;
import io.lockstep.archivetools.page.HtmlTable.Cell;
import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.codecs.DisplayAmounts;
import io.lockstep.codecs.DisplayNames;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Converts a table of a result for a page, with its numbers rounded for reading. The CSV files have the exact values. */
public final class RoundedTable {
    private static final int MAX_ROWS = 500;
    private static final Set<String> TIMES = Set.of("guarded", "liquidated", "entry", "exit", "time");
    private static final Set<String> PRICES = Set.of("price", "entryPrice", "exitPrice");
    private static final Set<String> PNL =
            Set.of("profit", "realised", "unrealised", "closed", "open", "funding", "expectancy");
    private static final Map<String, String> HEADINGS = Map.of(
            "buyAndHoldPart",
            "buy and hold",
            "heldSeconds",
            "average duration",
            "closed",
            "realised",
            "open",
            "unrealised",
            "won",
            "winners",
            "returnPart",
            "return");

    private final List<Performance.Traded> markets;
    private final DisplayNames names;

    public RoundedTable(List<Performance.Traded> markets, DisplayNames names) {
        this.markets = markets;
        this.names = names;
    }

    /** For a result whose tables have no accounts. */
    public RoundedTable(Performance result) {
        this(result.markets(), DisplayNames.NONE);
    }

    /**
     * Omits the exchange if there is only one, and the coins and the total quantity if they equal the quantity. A trade's profit comes
     * early, so that a narrow screen does not hide it.
     */
    private static Table forReading(Table table) {
        final List<String> all = table.columns();
        final List<String> shown = new ArrayList<>(all);
        if (shown.remove("exchange")
                && column(table, "exchange").stream().distinct().count() > 1) {
            shown.add(Math.max(0, shown.indexOf("symbol")), "exchange");
        }
        final List<String> coins = List.of("coins", "coin");
        if (shown.removeAll(coins) && !column(table, "coins").equals(column(table, "quantity"))) {
            shown.addAll(shown.indexOf("quantity"), coins);
        }
        if (shown.remove("totalQuantity") && !column(table, "totalQuantity").equals(column(table, "quantity"))) {
            shown.add(shown.indexOf("quantity") + 1, "totalQuantity");
        }
        if (shown.contains("side") && shown.remove("profit")) {
            shown.add(shown.indexOf("side") + 1, "profit");
        }
        return Tables.table(
                String.join(" ", shown),
                table.rows(),
                row -> Tables.row(
                        shown.stream().map(name -> row.get(all.indexOf(name))).toArray()));
    }

    private static List<String> column(Table table, String name) {
        return table.rows().stream()
                .map(row -> Table.text(row.get(table.columns().indexOf(name))))
                .toList();
    }

    /** A breakdown with only one row would repeat the totals, so it has none. */
    public HtmlTable breakdown(String title, Table table) {
        return of(title, table.rows().size() > 1 ? table : new Table(table.columns(), List.of()));
    }

    public HtmlTable of(String title, Table whole) {
        final Table table = whole.columns().containsAll(List.of("symbol", "exchange")) ? forReading(whole) : whole;
        final List<List<@Nullable Object>> rows = table.rows();
        final List<String> columns = table.columns();
        final List<Cell> headings = IntStream.range(0, columns.size())
                .mapToObj(i -> new Cell(
                        heading(columns.get(i)),
                        rows.isEmpty()
                                        || rows.getFirst().get(i) instanceof String
                                        || columns.get(i).equals("account")
                                ? ""
                                : "number"))
                .toList();
        return new HtmlTable(
                rows.size() > MAX_ROWS ? title + ": the first " + MAX_ROWS : title,
                headings,
                rows.stream().limit(MAX_ROWS).map(row -> cells(columns, row)).toList());
    }

    private List<Cell> cells(List<String> columns, List<@Nullable Object> row) {
        final Function<String, String> text =
                column -> columns.contains(column) ? Table.text(row.get(columns.indexOf(column))) : "";
        final boolean isBalance = columns.contains("transfers");
        return IntStream.range(0, columns.size())
                .mapToObj(i -> switch (row.get(i)) {
                    case BigDecimal id
                    when columns.get(i).equals("account") -> new Cell(names.account(id.intValue()), "");
                    case BigDecimal price
                    when PRICES.contains(columns.get(i)) ->
                        new Cell(toTick(price, text.apply("symbol")).toPlainString(), "number");
                    case BigDecimal amount
                    when isBalance || columns.get(i).equals("amount") ->
                        new Cell(DisplayAmounts.of(amount, text.apply("asset")), "number");
                    case null, default -> cell(columns.get(i), row.get(i));
                })
                .toList();
    }

    /** If several markets have the symbol, to the finest of their ticks. */
    private BigDecimal toTick(BigDecimal price, String symbol) {
        return markets.stream()
                .map(Performance.Traded::instrument)
                .filter(each -> each.symbol().equals(symbol))
                .map(each -> BigDecimal.valueOf(each.priceStepTicks(), -each.priceExponent())
                        .stripTrailingZeros())
                .min(Comparator.naturalOrder())
                .map(tick -> price.divide(tick, 0, RoundingMode.HALF_UP).multiply(tick))
                .orElse(price);
    }

    private static String heading(String column) {
        return HEADINGS.getOrDefault(
                column,
                column.replaceFirst("Part$", "").replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT));
    }

    private static Cell cell(String column, @Nullable Object value) {
        return switch (value) {
            case null -> new Cell("–", "number");
            case BigDecimal number
            when PNL.contains(column) ->
                new Cell(Words.signed(number.movePointRight(8).longValue()), "number " + Words.style(number.signum()));
            case BigDecimal number -> new Cell(number(column, number), "number");
            default -> new Cell(TIMES.contains(column) ? time(value.toString()) : value.toString(), "");
        };
    }

    private static String number(String column, BigDecimal number) {
        return switch (column) {
            case "winRate", "returnPart", "liquidationDistancePart", "buyAndHoldPart" ->
                Words.percent(number.doubleValue());
            case "profitFactor", "leverage" -> Words.number(number.doubleValue());
            case "heldSeconds" -> UnitWords.duration(number.movePointRight(9).longValue());
            case "entryBasisPart",
                    "exitBasisPart",
                    "firstFundingRate",
                    "secondFundingRate",
                    "slippagePart",
                    "markOutPart" -> Words.number(number.doubleValue() * 10_000) + " bp";
            case "fee", "fees", "slippage" ->
                Words.signed(number.movePointRight(8).longValue()).replace("+", "");
            default -> number.toPlainString();
        };
    }

    /** To the millisecond. */
    private static String time(String iso) {
        return iso.replace('T', ' ').replaceFirst("(\\.\\d{3})\\d*", "$1").replace("Z", "");
    }
}
