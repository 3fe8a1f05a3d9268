package io.lockstep.archivetools.statement;

import gg.jte.Content;
import io.lockstep.archivetools.figures.PerformanceJson;
import io.lockstep.archivetools.figures.PerformanceText;
import io.lockstep.archivetools.figures.PerformanceView;
import io.lockstep.archivetools.figures.RoundedTable;
import io.lockstep.archivetools.figures.Table;
import io.lockstep.archivetools.figures.Tables;
import io.lockstep.archivetools.figures.Words;
import io.lockstep.archivetools.metrics.Days;
import io.lockstep.archivetools.metrics.Dealing;
import io.lockstep.archivetools.metrics.Equity;
import io.lockstep.archivetools.metrics.Exposure;
import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.metrics.Series;
import io.lockstep.archivetools.metrics.Trades;
import io.lockstep.archivetools.page.HtmlPage;
import io.lockstep.archivetools.page.HtmlTable;
import io.lockstep.archivetools.text.TextTable;
import io.lockstep.codecs.DisplayNames;
import io.lockstep.statemachine.engine.Money;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The performance, trades, fees, funding and transfers of a period.
 *
 * @param asset the metrics cover the shards that settle in it; the listings cover all
 * @param fromNs the time of the period's first entry
 * @param toNs the time of its last entry
 * @param listings the tables that are not among the shared metrics
 */
public record Statement(
        Selection selection,
        String asset,
        long fromNs,
        long toNs,
        Money money,
        Equity equity,
        Exposure exposure,
        Trades trades,
        Days days,
        Dealing dealing,
        List<Traded> markets,
        Series buyAndHold,
        Map<Listing, Table> listings,
        List<String> notes,
        DisplayNames names)
        implements Performance {
    /** Of {@link Listing#FILLS}, only the first {@link Dealing#KEPT} rows. */
    public Table table(Listing listing) {
        return switch (listing) {
            case METRICS -> PerformanceJson.metrics(this);
            case INSTRUMENTS -> Tables.instruments(this);
            case DAYS -> Tables.periods("day", days.days());
            default -> Objects.requireNonNull(listings.get(listing));
        };
    }

    /** One line, with the field names of a backtest's result. */
    public String json() {
        return PerformanceJson.of(this, json -> {
            json.field("strategy", selection.strategy());
            json.field("account", selection.account() == null ? null : BigDecimal.valueOf(selection.account()));
            for (final Map.Entry<Listing, Table> each : listings.entrySet()) {
                json.table(each.getKey().field(), each.getValue());
            }
        });
    }

    /** A page without scripts or external files. */
    public String html() {
        final List<Content> sections = new ArrayList<>();
        sections.add(PerformanceView.overview(this));
        sections.add(htmlTable(Listing.STRATEGIES));
        sections.add(PerformanceView.details(this));
        sections.add(PerformanceView.calendar(this));
        listings.keySet().stream()
                .filter(listing -> listing != Listing.STRATEGIES)
                .forEach(listing -> sections.add(htmlTable(listing)));
        return new HtmlPage(title(), Words.span(fromNs, toNs), sections, "Empty tables are left out.").html();
    }

    private HtmlTable htmlTable(Listing listing) {
        return new RoundedTable(markets, names).of(listing.title(), table(listing));
    }

    private String title() {
        return names.in("Statement for " + selection.title());
    }

    /** A summary for a terminal. */
    public void print(PrintWriter out) {
        out.println(title());
        PerformanceText.figures(this, out);
        PerformanceText.row("capital", Words.amount(equity.capitalUnits() / 1e8, asset), out);
        for (final Listing listing : List.of(Listing.STRATEGIES, Listing.POSITIONS, Listing.BALANCES)) {
            final HtmlTable table = htmlTable(listing);
            if (!table.rows().isEmpty()) {
                out.println();
                out.println(table.title());
                TextTable.write(
                        Stream.concat(Stream.of(table.headings()), table.rows().stream())
                                .map(row ->
                                        row.stream().map(HtmlTable.Cell::text).toList())
                                .toList(),
                        listing == Listing.POSITIONS ? 3 : 2,
                        out::println);
            }
        }
        PerformanceText.tables(this, out);
        PerformanceText.notes(this, out);
    }
}
