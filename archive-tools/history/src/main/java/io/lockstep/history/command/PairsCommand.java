package io.lockstep.history.command;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lockstep.codecs.Release;
import io.lockstep.history.download.Clock;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.history.pairs.PairRule;
import io.lockstep.history.pairs.PairScanner;
import io.lockstep.history.pairs.Ticker;
import io.lockstep.process.deployment.Project;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./lockstep data pairs}. */
@Command(
        name = "pairs",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Shows the pairs that a pair list selects at an exchange now.",
        footer = {
            "",
            "Example: lockstep data pairs --venue binance \"spot USDT; top 40 by volume; age >= 10d\"",
            "",
            "Exit codes: 0 it selects a pair, 1 it selects none, 2 an invalid rule or a failed download."
        })
final class PairsCommand extends CacheCommand {
    @Parameters(paramLabel = "RULE", description = "The lines of the pair list, separated by semicolons.")
    private String rule = "";

    @Option(
            names = "--venue",
            required = true,
            paramLabel = "NAME",
            description = "The exchange; NAME:URL for another server with its protocol.")
    private String venue = "";

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A file with the settings that differ from the defaults.")
    private @Nullable Path config;

    @Override
    int run(PrintWriter out, PrintWriter err) throws IOException {
        final PairRule parsed = PairRule.parse(rule);
        final Path cache = cacheOption.folder();
        final HistorySettings settings = HistorySettings.load(
                config, Project.defaultFile(), cache == null ? List.of() : List.of("cache=" + cache));
        final PairRule.Selection selection =
                new PairScanner(settings.at(venue), venue, Clock.SYSTEM, err::println).select(parsed);
        if (isJson) {
            final ObjectNode json = JsonNodeFactory.instance.objectNode().put("candidates", selection.candidates());
            selection.pairs().stream().map(Ticker::name).forEach(json.putArray("pairs")::add);
            selection.dropped().forEach(json.putObject("dropped")::put);
            out.println(json);
        } else {
            print(selection, out);
        }
        return selection.pairs().isEmpty() ? 1 : 0;
    }

    private static void print(PairRule.Selection selection, PrintWriter out) {
        int rank = 0;
        for (final Ticker pair : selection.pairs()) {
            out.printf(
                    Locale.ROOT,
                    "%3d  %-18s %,18.0f %s in 24 h%n",
                    ++rank,
                    pair.name(),
                    pair.quoteVolume(),
                    pair.quote());
        }
        out.println(rank + " of " + selection.candidates() + " pairs are selected");
        selection.dropped().entrySet().stream()
                .collect(Collectors.groupingBy(Map.Entry::getValue, LinkedHashMap::new, Collectors.counting()))
                .forEach((line, count) -> out.printf(Locale.ROOT, "%d are dropped by: %.60s%n", count, line));
    }
}
