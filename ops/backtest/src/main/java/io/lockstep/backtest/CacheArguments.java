package io.lockstep.backtest;

import io.lockstep.backtest.bot.BotBacktest;
import io.lockstep.backtest.data.DataChoice;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.CellFile;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.history.cache.DataKind;
import io.lockstep.history.cache.Selection;
import io.lockstep.history.cache.Symbol;
import io.lockstep.history.cache.TimeRange;
import io.lockstep.history.command.CacheOption;
import io.lockstep.history.pairs.PairRule;
import io.lockstep.marketfiles.text.TableKind;
import io.lockstep.marketfiles.text.TextOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Opens a backtest's market data: the files of {@code --source}, or else the history cache. */
final class CacheArguments {
    @Option(
            names = "--venue",
            paramLabel = "NAME",
            description =
                    "Without --source: the venue whose data to use, if the history cache has a symbol from several.")
    private @Nullable String venue;

    @Mixin
    private final CacheOption cache = new CacheOption();

    PastMarket open(Arguments arguments, Backtest.Span span, TextOptions reading, Consumer<String> warnings)
            throws IOException {
        final DataChoice choice = choice(arguments);
        if (!arguments.sources.isEmpty()) {
            if (venue != null || cache.folder() != null) {
                throw new IllegalArgumentException(
                        "--venue and --cache select from the history cache: remove them, or --source");
            }
            return openFiles(arguments, span, choice, reading);
        }
        if (arguments.deployment.selected() != null) {
            findDeployed(arguments, span);
        }
        if (arguments.symbols.isEmpty()) {
            throw new IllegalArgumentException("no market data is selected: use --symbol for the history cache (see"
                    + " lockstep data list), or --source for files (lockstep data sample generates some)");
        }
        final List<Symbol> symbols = arguments.symbols.stream()
                .map(text -> Symbol.parse(text).orIn(reading.market()))
                .toList();
        final TimeRange period = TimeRange.ALL.intersection(new TimeRange(
                TimeUnit.NANOSECONDS.toMillis(span.dataFromNs()), TimeUnit.NANOSECONDS.toMillis(span.toNs())));
        final Selection selection = selection(reading);
        final PastMarket market = open(span, choice, selection.files(symbols, period, 0, warnings));
        // Portfolio strategies warm up from the data before --from, and only their constructors know how much they
        // need.
        final long lookbackNs = arguments.from == null
                ? 0
                : TrialCell.lookbackNs(market.instruments(), Setup.plan(arguments, Map.of(), market, _ -> {}));
        return lookbackNs == 0
                ? market
                : open(
                        span,
                        choice,
                        selection.files(symbols, period, TimeUnit.NANOSECONDS.toMillis(lookbackNs), _ -> {}));
    }

    private static PastMarket openFiles(Arguments arguments, Backtest.Span span, DataChoice choice, TextOptions reading)
            throws IOException {
        try {
            return Sources.open(arguments.sources, choice, span.dataFromNs(), span.toNs(), reading);
        } catch (IOException e) {
            if (arguments.deployment.selected() == null
                    || !String.valueOf(e.getMessage()).startsWith("no data for ")) {
                throw e;
            }
            throw new IOException(
                    e.getMessage() + ". --symbol replaces the deployment's pairs, and --market sets the market of"
                            + " files that name none",
                    e);
        }
    }

    private void findDeployed(Arguments arguments, Backtest.Span span) throws IOException {
        final BotBacktest bot = arguments.bot.backtest();
        final long barNs = bot == null || bot.spec().timeframes().isEmpty()
                ? 0
                : bot.spec().timeframes().getLast().lengthNs();
        final String from =
                arguments.from == null ? "365d" : TimeRange.text(TimeUnit.NANOSECONDS.toMillis(span.dataFromNs()));
        final String to = span.toNs() == Backtest.Span.ALL.toNs() || arguments.from == null
                ? ""
                : " --to " + TimeRange.text(TimeUnit.NANOSECONDS.toMillis(span.toNs()));
        final CachedSymbols cached = new CachedSymbols(
                cache.cache(), arguments.deployment.exchanges().getFirst(), barNs, "--from " + from + to);
        final PairRule rule = Setup.pairList(arguments);
        if (arguments.symbols.isEmpty() && rule != null) {
            arguments.symbols = cached.candidates(rule);
        }
        cached.require(arguments.symbols.stream().map(Symbol::parse).toList());
    }

    private static DataChoice choice(Arguments arguments) throws IOException {
        final Set<String> exchanges = arguments.configuredExchanges();
        exchanges.addAll(arguments.deployment.exchanges());
        if (arguments.cell != null) {
            CellFile.read(arguments.cell)
                    .instruments()
                    .forEach(each ->
                            exchanges.add(VenueRegistry.exchange(each.venue()).name()));
        }
        return new DataChoice(
                arguments.symbols,
                arguments.bot.freqtrade().exchange(),
                exchanges,
                arguments.cell != null
                        || arguments.deployment.selected() != null
                        || arguments.strategyChoice().isTickStrategy());
    }

    private static PastMarket open(Backtest.Span span, DataChoice choice, List<Path> files) throws IOException {
        return Sources.open(
                files.stream().map(Path::toString).toList(),
                choice.withoutSymbols(),
                span.dataFromNs(),
                span.toNs(),
                TextOptions.NONE);
    }

    private Selection selection(TextOptions reading) {
        final Duration interval = reading.interval();
        final TableKind kind = reading.kind();
        final TextOptions selecting =
                new TextOptions(null, reading.market(), kind, Map.of(), ZoneOffset.UTC, null, interval, null, false);
        if (!reading.equals(selecting)) {
            throw new IllegalArgumentException(
                    "--columns, --zone, --dates, --decimal and --sort apply to files: remove them, or add --source");
        }
        return new Selection(
                cache.cache(),
                venue,
                kind == null ? null : DataKind.parse(kind.name().toLowerCase(Locale.ROOT)),
                interval == null ? null : interval.toMillis());
    }
}
