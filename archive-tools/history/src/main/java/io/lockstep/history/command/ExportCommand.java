package io.lockstep.history.command;

import io.lockstep.codecs.Release;
import io.lockstep.codecs.log.Side;
import io.lockstep.history.cache.Candles;
import io.lockstep.history.cache.Coverage;
import io.lockstep.history.cache.DataKind;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.Row;
import io.lockstep.history.cache.Selection;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.Symbol;
import io.lockstep.history.cache.TimeRange;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.process.options.LastDayOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep data export}. */
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Prints one series of the history cache as CSV.",
        description = "Times are UTC, and the time of a candle is its open time.",
        footer = {"", "Exit codes: 0 done, 2 invalid options or the cache lacks the series."})
final class ExportCommand implements Callable<Integer> {
    private static final int CANDLES_PER_READ = 100_000;

    @Mixin
    private final CacheOption cacheOption = new CacheOption();

    @Option(
            names = "--symbol",
            required = true,
            paramLabel = "SYMBOL",
            description = "BTCUSDT, BTCUSDT.spot or BTCUSDT.usdm.")
    private String symbol = "";

    @Option(names = "--venue", paramLabel = "NAME", description = "Required if the cache has the symbol from several.")
    private @Nullable String venue;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            description = "candles, trades, funding or marks (default: candles).")
    private String kind = "candles";

    @Option(
            names = "--interval",
            paramLabel = "TIME",
            description = "Candle interval: a cached one, or a multiple of it (default: 1h).")
    private String interval = "1h";

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Start: 2024-01-01 or 2024-01-01T07:35. UTC unless a zone is given.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "TIME", description = "End, exclusive.")
    private @Nullable String to;

    @Mixin
    private LastDayOptions lastDay = new LastDayOptions();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        final PrintWriter out = spec.commandLine().getOut();
        try {
            export(cacheOption.cache(), DataKind.parse(kind), period(), out);
            return 0;
        } catch (IOException | IllegalArgumentException e) {
            final String message = e instanceof IOException failure ? MarketFiles.message(failure) : e.getMessage();
            spec.commandLine().getErr().println(spec.qualifiedName() + ": " + message);
            return 2;
        } finally {
            out.flush();
        }
    }

    private TimeRange period() {
        final String end = lastDay.orExclusive(to);
        final TimeRange period = new TimeRange(timeMs(from, TimeRange.ALL.fromMs()), timeMs(end, TimeRange.ALL.toMs()));
        if (period.isEmpty()) {
            throw new IllegalArgumentException("--from " + from + " must be before --to " + end);
        }
        lastDay.print(period.fromMs(), period.toMs(), ChronoUnit.MILLIS);
        return period;
    }

    private static long timeMs(@Nullable String text, long defaultMs) {
        return text == null ? defaultMs : TimeUnit.NANOSECONDS.toMillis(TimeRange.parseNs(text));
    }

    private void export(HistoryCache cache, DataKind wanted, TimeRange period, PrintWriter out) throws IOException {
        final Symbol parsed = Symbol.parse(symbol);
        final List<Series> cached = cache.series(venue, parsed);
        final List<Series> matching = Selection.ofOneInstrument(
                cached.stream().filter(each -> each.kind() == wanted).toList(), parsed);
        final long intervalMs = Interval.parse(interval).ms();
        final Series series = wanted.hasInterval()
                ? Candles.bestSource(cache, matching, wanted, intervalMs, period)
                : matching.stream().findFirst().orElse(null);
        if (series == null) {
            throw new IOException("the cache " + cache.root() + " has no "
                    + (wanted.hasInterval() ? interval + " " : "") + wanted + " of " + parsed
                    + (cached.isEmpty() ? "" : ", only " + cached)
                    + ". Add them with lockstep data download or lockstep data import");
        }
        if (wanted.hasInterval()) {
            warnOfOmissions(cache, series, period);
            out.print("time,open,high,low,close,volume\n");
            long fromMs = period.fromMs();
            List<Row.Candle> candles;
            do {
                candles =
                        Candles.read(cache, series, intervalMs, new TimeRange(fromMs, period.toMs()), CANDLES_PER_READ);
                for (final Row.Candle candle : candles) {
                    print(candle, out);
                    fromMs = candle.timeMs() + intervalMs;
                }
            } while (candles.size() == CANDLES_PER_READ);
        } else {
            out.print(wanted == DataKind.TRADES ? "time,id,side,price,quantity\n" : "time,rate\n");
            cache.read(series, period, row -> {
                print(row, out);
                return true;
            });
        }
    }

    private void warnOfOmissions(HistoryCache cache, Series series, TimeRange period) throws IOException {
        final List<TimeRange> misaligned = new ArrayList<>();
        cache.read(
                series,
                period,
                row -> row.timeMs() % series.stepMs() == 0
                        || misaligned.add(new TimeRange(row.timeMs(), row.timeMs() + series.stepMs())));
        if (!misaligned.isEmpty()) {
            spec.commandLine()
                    .getErr()
                    .println("warning: omitted candles that are not aligned to the interval: "
                            + Coverage.text(new Coverage(misaligned).ranges()));
        }
    }

    private static void print(Row row, PrintWriter out) {
        final String fields = switch (row) {
            case Row.Candle each -> numbers(each.open(), each.high(), each.low(), each.close(), each.volume());
            case Row.Trade each ->
                each.id() + ","
                        + (each.taker() == Side.NULL_VAL
                                ? ""
                                : each.taker().name().toLowerCase(Locale.ROOT))
                        + "," + numbers(each.price(), each.quantity());
            case Row.Funding each -> numbers(each.rate());
        };
        out.print(Instant.ofEpochMilli(row.timeMs()) + "," + fields + "\n");
    }

    private static String numbers(BigDecimal... values) {
        return Stream.of(values)
                .map(value -> value.stripTrailingZeros().toPlainString())
                .collect(Collectors.joining(","));
    }
}
