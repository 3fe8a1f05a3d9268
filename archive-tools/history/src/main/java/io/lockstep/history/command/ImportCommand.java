package io.lockstep.history.command;

import io.lockstep.codecs.Release;
import io.lockstep.history.cache.FileImport;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.SampleCandles;
import io.lockstep.marketfiles.command.ReadArguments;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./lockstep data import}. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Copies candles, trades and funding rates from your own files into the history cache.",
        description = "Periods that the cache already covers are left unchanged.",
        footer = {"", "Exit codes: 0 done, 2 invalid options or a file was not imported."})
final class ImportCommand extends CacheCommand {
    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "Files, folders, or quoted patterns such as 'data/*.zip'.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--venue",
            required = true,
            paramLabel = "NAME",
            description = "The venue that the data is from. Downloads and warm-ups continue the series of this venue.")
    private String venue = "";

    @Option(
            names = "--symbol",
            paramLabel = "NAME",
            description = "The symbol to read from files with several, or the symbol of files that name none.")
    private @Nullable String symbol;

    @Mixin
    private final ReadArguments reading = new ReadArguments();

    @Override
    int run(PrintWriter out, PrintWriter err) throws IOException {
        final HistoryCache cache = cacheOption.cache();
        int exitCode = 0;
        final List<MarketFile> files = new ArrayList<>();
        for (final Path path : MarketFiles.paths(names)) {
            if (SampleCandles.isMarked(path)) {
                exitCode = fail(path
                        + " is synthetic, and live strategies warm up from the cache. Use it with backtest --source");
                continue;
            }
            try {
                files.addAll(MarketFiles.find(path, reading.options().withSymbol(symbol)));
            } catch (IOException e) {
                exitCode = fail(MarketFiles.message(e));
            }
        }
        final long exchanges = files.stream()
                .flatMap(file -> file.instruments().stream())
                .map(SourceInstrument::exchange)
                .filter(each -> !each.isEmpty())
                .distinct()
                .count();
        for (final MarketFile file : files) {
            try {
                FileImport.run(
                                cache,
                                venue.toLowerCase(Locale.ROOT),
                                file,
                                exchanges > 1,
                                warning -> err.println("warning: " + warning))
                        .forEach(result -> out.println(text(result)));
                out.flush();
            } catch (IOException e) {
                exitCode = fail(MarketFiles.message(e));
            }
        }
        return exitCode;
    }

    private String text(FileImport.Result result) {
        return isJson
                ? json(result.series(), result.period())
                        .put("rowsAdded", result.rowsAdded())
                        .toString()
                : added(result.series(), result.period(), result.rowsAdded());
    }
}
