package io.lockstep.backtest.page;

import io.lockstep.archivetools.figures.Tables;
import io.lockstep.archivetools.metrics.Series;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.report.ResultJson;
import io.lockstep.backtest.report.SearchJson;
import io.lockstep.backtest.report.SearchSummary;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.search.Search;
import io.lockstep.codecs.Csv;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Writes the files of {@code --report}: an HTML page, JSON, and CSV tables. */
public final class ReportFolder {
    private static final int UNITS = 8;

    private ReportFolder() {}

    /**
     * @param market the data of the test, which is read again for the chart
     * @param command the command line that reproduces the result
     * @return the page
     */
    public static Path write(Path folder, Result result, PastMarket market, String command) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("result.json"), ResultJson.of(result, command) + "\n");
        Files.write(folder.resolve("trades.csv"), Tables.trades(result).csv().toList());
        Files.write(folder.resolve("fills.csv"), Tables.fills(result).csv().toList());
        Files.write(
                folder.resolve("instruments.csv"),
                Tables.instruments(result).csv().toList());
        Files.write(folder.resolve("exits.csv"), Tables.exits(result).csv().toList());
        Files.write(
                folder.resolve("days.csv"),
                Tables.periods("day", result.days().days()).csv().toList());
        table(folder.resolve("profit.csv"), profit(result.equity().line()));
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

    private static List<List<String>> profit(Series line) {
        final List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("time", "profit"));
        for (int i = 0; i < line.size(); i++) {
            rows.add(List.of(Instant.ofEpochSecond(0, line.timeNs(i)).toString(), units(Math.round(line.last(i)))));
        }
        return rows;
    }

    private static String units(long units) {
        return BigDecimal.valueOf(units, UNITS).toPlainString();
    }

    private static void table(Path file, List<List<String>> rows) throws IOException {
        Files.write(file, rows.stream().map(Csv::row).toList());
    }
}
