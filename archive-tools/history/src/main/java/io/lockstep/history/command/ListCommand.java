package io.lockstep.history.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lockstep.codecs.Release;
import io.lockstep.history.cache.Coverage;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.TimeRange;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;

/** {@code ./lockstep data list}. */
@Command(
        name = "list",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Lists the series in the history cache, with their periods and gaps.")
final class ListCommand extends CacheCommand {
    @Override
    int run(PrintWriter out, PrintWriter err) throws IOException {
        final HistoryCache cache = cacheOption.cache();
        final List<List<String>> table = new ArrayList<>();
        table.add(List.of("venue", "symbol", "data", "from", "to", "size", "gaps"));
        for (final Series series : cache.series()) {
            final Coverage coverage = cache.coverage(series);
            final List<TimeRange> gaps = coverage.gaps(coverage.span());
            final long bytes = cache.bytes(series);
            if (isJson) {
                final ObjectNode json = json(series, coverage.span()).put("bytes", bytes);
                put(json, "gaps", gaps);
                out.println(json);
            }
            table.add(List.of(
                    series.venue(),
                    series.symbol().toString(),
                    series.content(),
                    TimeRange.text(coverage.span().fromMs()),
                    TimeRange.text(coverage.span().toMs()),
                    String.format(Locale.ROOT, "%,d kB", Math.ceilDiv(bytes, 1_000)),
                    gaps.isEmpty() ? "none" : Coverage.text(gaps)));
        }
        if (table.size() == 1) {
            err.println("the cache " + cache.root()
                    + " is empty: fill it with lockstep data download or lockstep data import");
        } else if (!isJson) {
            print(table, out);
        }
        return 0;
    }

    private static void print(List<List<String>> table, PrintWriter out) {
        final String format = IntStream.range(0, table.getFirst().size())
                .map(column -> table.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElseThrow())
                .mapToObj(width -> "%-" + width + "s")
                .collect(Collectors.joining("  "));
        table.forEach(row -> out.println(format.formatted(row.toArray()).stripTrailing()));
    }
}
