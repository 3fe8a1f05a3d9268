package io.lockstep.history.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lockstep.codecs.Release;
import io.lockstep.history.HistoryProvider;
import io.lockstep.history.cache.Coverage;
import io.lockstep.history.cache.DataKind;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.Symbol;
import io.lockstep.history.cache.TimeRange;
import io.lockstep.history.download.Clock;
import io.lockstep.history.download.Downloader;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.marketfiles.command.ReadArguments;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.options.LastDayOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep data download}. */
@Command(
        name = "download",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Downloads candles, trades, funding rates or mark prices into the history cache.",
        description =
                "Only periods that the cache lacks are requested, so the same command resumes or updates a download.",
        footer = {
            "",
            "Examples and limits: ops/docs/research/history.md. Settings: ops/config/history.conf.",
            "",
            "Exit codes: 0 complete, 1 a period is missing, 2 invalid options or the cache cannot be written."
        })
final class DownloadCommand extends CacheCommand {
    /** The values of {@code --venue}. */
    static final class Venues implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return HistoryProvider.all().stream().map(HistoryProvider::venue).iterator();
        }
    }

    @Option(
            names = "--venue",
            split = ",",
            paramLabel = "NAME",
            completionCandidates = Venues.class,
            description = "The exchanges of symbols that name none: ${COMPLETION-CANDIDATES}.")
    private List<String> venues = new ArrayList<>();

    @Option(
            names = {"--symbols", "--symbol"},
            required = true,
            split = ",",
            paramLabel = "SYMBOL",
            description =
                    "Instruments: BTCUSDT or BTC/USDT is spot, and BTCUSDT.usdm the perpetual. A prefix names the exchange: okx:BTCUSDT.")
    private List<String> symbols = new ArrayList<>();

    @Option(
            names = "--market",
            paramLabel = "MARKET",
            converter = ReadArguments.MarketConverter.class,
            description = "Market of symbols that name none: spot or linear (default: spot; linear for funding rates).")
    private @Nullable Market market;

    @Option(
            names = "--kind",
            split = ",",
            paramLabel = "KIND",
            description =
                    "candles, trades, funding or marks (default: candles, and the funding rates and mark prices of perpetuals).")
    private List<String> kinds = new ArrayList<>();

    @Option(
            names = "--interval",
            split = ",",
            paramLabel = "TIME",
            description = "Candle intervals, from 1m to 1d (default: 1h).")
    private List<String> intervals = new ArrayList<>();

    @Option(
            names = "--from",
            required = true,
            paramLabel = "TIME",
            description =
                    "Start: 2024-01-01, 2024-01-01T07:35 (UTC unless a zone is given), or a number of days ago such as 30d.")
    private String from = "";

    @Option(names = "--to", paramLabel = "TIME", description = "End, exclusive (default: now).")
    private @Nullable String to;

    @Mixin
    private LastDayOptions lastDay = new LastDayOptions();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A file with the settings that differ from the defaults.")
    private @Nullable Path config;

    @Option(names = "--set", paramLabel = "PATH=VALUE", description = "Changes one setting; may be repeated.")
    private List<String> settings = new ArrayList<>();

    private final Clock clock;

    DownloadCommand(Clock clock) {
        this.clock = clock;
    }

    @Override
    int run(PrintWriter out, PrintWriter err) throws IOException {

        final TimeRange period = period();
        final List<Series> all = series();
        final List<String> overrides = new ArrayList<>(settings);
        if (cacheOption.folder() != null) {
            overrides.add("cache=" + cacheOption.folder());
        }
        final ProgressPrinter progress = new ProgressPrinter(err, clock);

        final HistorySettings loaded = HistorySettings.load(config, Project.defaultFile(), overrides);
        final Map<String, Downloader> downloaders = new HashMap<>();

        int exitCode = 0;
        for (int i = 0; i < all.size(); i++) {
            final Downloader downloader = downloaders.computeIfAbsent(
                    all.get(i).venue(), venue -> new Downloader(loaded, HistoryProvider.of(venue), clock, progress));
            progress.begin("[" + (i + 1) + "/" + all.size() + "] " + all.get(i), downloader::progress);
            final Downloader.Result result;
            try {
                result = downloader.download(all.get(i), period);
            } finally {
                progress.clear();
            }
            out.println(isJson ? json(result) : text(result));
            out.flush();
            // A backtest also runs without mark prices.
            final boolean isOptional = kinds.isEmpty() && result.series().kind() == DataKind.MARKS;
            exitCode = result.isComplete() || isOptional ? exitCode : 1;
        }
        return exitCode;
    }

    private TimeRange period() {
        final long nowMs = clock.nowMs();
        final String end = lastDay.orExclusive(to);
        final TimeRange period = new TimeRange(timeMs(from), end == null ? nowMs : timeMs(end));
        if (period.endingBy(nowMs).isEmpty()) {
            throw new IllegalArgumentException(
                    "--from " + from + " must be " + (period.fromMs() >= nowMs ? "in the past" : "before --to " + end));
        }
        lastDay.print(period.fromMs(), period.toMs(), ChronoUnit.MILLIS);
        return period;
    }

    private long timeMs(String text) {
        return text.matches("\\d{1,5}d")
                ? TimeRange.day(clock.nowMs()).fromMs() - Long.parseLong(text.replace("d", "")) * TimeRange.DAY_MS
                : TimeUnit.NANOSECONDS.toMillis(TimeRange.parseNs(text));
    }

    private List<Series> series() {
        final List<DataKind> wanted = kinds.stream().map(DataKind::parse).toList();
        if (!intervals.isEmpty() && !wanted.isEmpty() && wanted.stream().noneMatch(DataKind::hasInterval)) {
            throw new IllegalArgumentException(
                    "--interval applies only to candles: remove it, or add candles to --kind");
        }
        final Set<Series> all = new LinkedHashSet<>();
        for (final String text : symbols) {
            final Symbol symbol = Symbol.parse(text)
                    .orIn(market)
                    .orIn(wanted.stream().anyMatch(DataKind::isOfPerpetuals) ? Market.LINEAR : Market.SPOT);
            final List<DataKind> usual = symbol.market() == Market.SPOT
                    ? List.of(DataKind.CANDLES)
                    : List.of(DataKind.CANDLES, DataKind.FUNDING, DataKind.MARKS);
            for (final HistoryProvider provider : providers(symbol)) {
                for (final DataKind kind : wanted.isEmpty() ? usual : wanted) {
                    all.addAll(series(provider, symbol, kind));
                }
            }
        }
        return List.copyOf(all);
    }

    private List<HistoryProvider> providers(Symbol symbol) {
        if (symbol.exchange().isEmpty() && venues.isEmpty()) {
            throw new IllegalArgumentException(
                    symbol + " names no exchange: add --venue with any of " + String.join(",", new Venues()));
        }
        return (symbol.exchange().isEmpty() ? venues : List.of(symbol.exchange()))
                .stream().map(HistoryProvider::of).toList();
    }

    private List<Series> series(HistoryProvider provider, Symbol symbol, DataKind kind) {
        if (!kind.hasInterval()) {
            return List.of(new Series(provider.venue(), symbol, kind, null));
        }
        // Unless they are requested, mark prices are hourly: finer ones would multiply the time of a download.
        final boolean isHourly = intervals.isEmpty() || (kind == DataKind.MARKS && kinds.isEmpty());
        final List<Series> series = (isHourly ? List.of("1h") : intervals)
                .stream()
                        .map(each -> new Series(provider.venue(), symbol, kind, Interval.parse(each)))
                        .toList();
        series.forEach(provider::requireInterval);
        return series;
    }

    private static String text(Downloader.Result result) {
        final StringBuilder text = new StringBuilder(added(result.series(), result.period(), result.rowsAdded()));
        if (!result.missing().isEmpty()) {
            text.append("\n  missing: ").append(Coverage.text(result.missing()));
        }
        result.errors().forEach(error -> text.append("\n  error: ").append(error));
        return text.toString();
    }

    private static String json(Downloader.Result result) {
        final ObjectNode json = json(result.series(), result.period()).put("rowsAdded", result.rowsAdded());
        put(json, "missing", result.missing());
        result.errors().forEach(json.putArray("errors")::add);
        return json.toString();
    }
}
