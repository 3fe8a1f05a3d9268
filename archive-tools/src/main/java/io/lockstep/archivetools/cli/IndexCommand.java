package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.IndexedLog.Coverage;
import io.lockstep.archivetools.history.ReplayIndex;
import io.lockstep.archivetools.log.DamagedLogException;
import io.lockstep.archivetools.range.LogPoint;
import io.lockstep.archivetools.range.LogPointParser;
import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.archivetools.why.Why;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep archive index}. */
@Command(
        name = "index",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Builds the replay index, so that the first why or state query is fast.",
        description = "Replays the parts of the log that are not indexed yet, and writes to the user's cache directory."
                + " Run it as the user who runs the queries. The cell may be running.",
        footer = {
            "",
            "  lockstep archive index",
            "  nice lockstep archive index --follow",
            "",
            "Exit codes: 0 success, 1 the log is damaged, 2 it cannot be read, or the index cannot be written."
        })
public final class IndexCommand implements Callable<Integer> {
    private static final long DEFAULT_BYTES = 8L << 30;
    private static final long FOLLOW_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    /** The JSON output. */
    record Result(long from, long to, int spans, int added, long skippedBytes, String directory) {}

    @Mixin
    private final LogSource source = new LogSource();

    @Option(
            names = "--from",
            paramLabel = "POINT",
            converter = LogPointParser.class,
            preprocessor = DateAndTime.class,
            description = "Start, as a log position, a time (2026-12-17 23:56) or an offset from the end (-2h)."
                    + " Default: 8 GB before the end.")
    private @Nullable LogPoint from;

    @Option(names = "--follow", description = "Keep running, and index the log as it grows.")
    private boolean isFollowing;

    @Option(names = "--json", description = "Print JSON Lines, for scripts.")
    private boolean isJson;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        return CommandRunner.run(spec, out -> {
            final ReplayIndex index = Why.userIndex();
            final History history = source.open();
            final long start =
                    from == null ? Math.max(0, history.end() - DEFAULT_BYTES) : LogSource.position(from, history);
            final Coverage coverage = history.useIndex(index).build(start);
            print(start, coverage, index, out);
            if (isFollowing) {
                follow(coverage.end(), index, out);
            }
        });
    }

    /** An election or a restart can make the log unreadable for a moment, so an error only delays the next update. */
    private void follow(long start, ReplayIndex index, LineOutput out) {
        long position = start;
        String reported = "";
        LockSupport.parkNanos(FOLLOW_INTERVAL_NS);
        while (!Thread.currentThread().isInterrupted()) {
            try {
                final Coverage coverage = source.open().useIndex(index).build(position);
                if (coverage.added() > 0) {
                    print(position, coverage, index, out);
                }
                position = coverage.end();
                reported = "";
            } catch (IOException | DamagedLogException e) {
                final String error = spec.qualifiedName() + ": " + e.getMessage() + ". Retrying every 5 s.";
                if (!error.equals(reported)) {
                    spec.commandLine().getErr().println(error);
                }
                reported = error;
            }
            LockSupport.parkNanos(FOLLOW_INTERVAL_NS);
        }
    }

    private void print(long start, Coverage coverage, ReplayIndex index, LineOutput out) {
        Progress.end();
        final Result result = new Result(
                Math.min(start, coverage.end()),
                coverage.end(),
                coverage.spans(),
                coverage.added(),
                coverage.skippedBytes(),
                index.directory().toString());
        out.println(isJson ? JsonOutput.of(result) : text(result));
        spec.commandLine().getOut().flush();
    }

    private static String text(Result result) {
        final String indexed = result.spans() == 0
                ? "nothing was indexed"
                : "indexed positions " + result.from() + " to " + result.to() + " in " + result.directory() + ": "
                        + result.spans() + " spans, " + result.added() + " of them new";
        if (result.skippedBytes() > 0) {
            return indexed + "; " + result.skippedBytes()
                    + " bytes were skipped, because they follow an unreadable snapshot or more than 50,000 open orders";
        }
        return result.spans() == 0 ? indexed + ": that part of the log is shorter than a span (8 to 32 MB)" : indexed;
    }
}
