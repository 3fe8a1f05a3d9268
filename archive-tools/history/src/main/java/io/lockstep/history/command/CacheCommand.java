package io.lockstep.history.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.TimeRange;
import io.lockstep.marketfiles.MarketFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The error handling and JSON output that the cache's commands share. */
abstract class CacheCommand implements Callable<Integer> {
    @Mixin
    final CacheOption cacheOption = new CacheOption();

    @Option(names = "--json", description = "Print a JSON object for each series, one per line.")
    boolean isJson;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    abstract int run(PrintWriter out, PrintWriter err) throws IOException;

    @Override
    public final Integer call() {
        final PrintWriter out = spec.commandLine().getOut();
        try {
            return run(out, spec.commandLine().getErr());
        } catch (IOException e) {
            return fail(MarketFiles.message(e));
        } catch (IllegalArgumentException e) {
            return fail(String.valueOf(e.getMessage()));
        } finally {
            out.flush();
        }
    }

    /** Prints an error, and returns its exit code. */
    final int fail(String message) {
        spec.commandLine().getErr().println(spec.qualifiedName() + ": " + message);
        return 2;
    }

    static ObjectNode json(Series series, TimeRange period) {
        final Interval interval = series.interval();
        final ObjectNode json = com.fasterxml.jackson.databind.node.JsonNodeFactory.instance
                .objectNode()
                .put("venue", series.venue())
                .put("symbol", series.symbol().name())
                .put("market", series.market())
                .put("kind", series.kind().toString())
                .put("interval", interval == null ? null : interval.toString());
        return put(json, period);
    }

    static void put(ObjectNode json, String name, List<TimeRange> periods) {
        final ArrayNode array = json.putArray(name);
        periods.forEach(period -> put(array.addObject(), period));
    }

    private static ObjectNode put(ObjectNode json, TimeRange period) {
        return json.put("from", Instant.ofEpochMilli(period.fromMs()).toString())
                .put("to", Instant.ofEpochMilli(period.toMs()).toString());
    }

    static String added(Series series, TimeRange period, long rows) {
        return String.format(Locale.ROOT, "%s, %s: %,d rows added", series, period, rows);
    }
}
