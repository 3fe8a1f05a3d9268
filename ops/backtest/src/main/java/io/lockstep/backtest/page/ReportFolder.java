package io.lockstep.backtest.page;

import io.lockstep.archivetools.figures.Table;
import io.lockstep.archivetools.figures.Tables;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.report.HedgeTables;
import io.lockstep.backtest.report.ResultJson;
import io.lockstep.backtest.report.SearchJson;
import io.lockstep.backtest.report.SearchSummary;
import io.lockstep.backtest.report.TradeTables;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.result.TradeLabels;
import io.lockstep.backtest.search.Search;
import io.lockstep.codecs.Csv;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Writes the files of {@code --report}: an HTML page, JSON, and CSV tables. */
public final class ReportFolder {
    private static final int ROWS_AT_ONCE = 4_096;

    private ReportFolder() {}

    /**
     * @param market the data of the test, which is read again for the chart
     * @param command the command line that reproduces the result
     * @return the page
     */
    public static Path write(Path folder, Result result, PastMarket market, String command) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("result.json"), ResultJson.of(result, command) + "\n");
        longTable(folder.resolve("trades.csv"), result.trades().all(), part -> TradeTables.trades(result, part));
        longTable(folder.resolve("fills.csv"), result.dealing().fillList(), part -> Tables.fills(result, part));
        Files.write(
                folder.resolve("instruments.csv"),
                Tables.instruments(result).csv().toList());
        Files.write(folder.resolve("exits.csv"), Tables.exits(result).csv().toList());
        Files.write(
                folder.resolve("days.csv"),
                Tables.periods("day", result.days().days()).csv().toList());

        for (final TradeLabels.Condition each : TradeLabels.Condition.values()) {
            Files.write(
                    folder.resolve(each.title.replace(' ', '-') + "s.csv"),
                    TradeTables.by(each, result).csv().toList());
        }
        longTable(folder.resolve("hedged-trades.csv"), result.hedges().all(), HedgeTables::trades);
        final PriceHistory prices = PriceHistory.read(market, result.fromNs(), result.toNs());
        return Files.writeString(folder.resolve("report.html"), ReportPage.of(result, prices, command));
    }

    /** Writes the files of a parameter search. */
    public static Path write(Path folder, Search search, String command) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("search.json"), SearchJson.of(search, command) + "\n");
        final List<List<String>> rows = new ArrayList<>();
        rows.add(SearchSummary.headings(search));
        search.trials().forEach(trial -> rows.add(SearchSummary.plainCells(search, trial)));
        table(folder.resolve("search.csv"), rows);
        return Files.writeString(folder.resolve("search.html"), SearchPage.of(search, command));
    }

    /** Converts a part at a time, because a row needs far more memory than its item. */
    private static <T> void longTable(Path file, List<T> items, Function<List<T>, Table> table) throws IOException {
        Files.write(file, table.apply(List.of()).csv().toList());
        for (int from = 0; from < items.size(); from += ROWS_AT_ONCE) {
            final List<T> part = items.subList(from, Math.min(items.size(), from + ROWS_AT_ONCE));
            Files.write(file, table.apply(part).csv().skip(1).toList(), StandardOpenOption.APPEND);
        }
    }

    private static void table(Path file, List<List<String>> rows) throws IOException {
        Files.write(file, rows.stream().map(Csv::row).toList());
    }
}
