package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.log.CellLogs;
import io.lockstep.archivetools.log.DamagedLogException;
import io.lockstep.archivetools.log.LogTypes;
import io.lockstep.archivetools.log.MemberDirectories;
import io.lockstep.archivetools.log.MemberLog;
import io.lockstep.archivetools.log.ProjectData;
import io.lockstep.archivetools.log.RemoteLog;
import io.lockstep.archivetools.print.LogFilter;
import io.lockstep.archivetools.print.LogPrinter;
import io.lockstep.archivetools.print.ShardFilter;
import io.lockstep.archivetools.range.LogRange;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import io.lockstep.strategies.MissingStrategyError;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep archive log}. */
@Command(
        name = "log",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Prints a member's log: the inputs and the engine's outputs.",
        description = {
            "Prints each input of a member's log, followed by the engine's outputs. The engine is"
                    + " replayed from the nearest earlier snapshot. The log is only read."
        },
        footer = {
            "",
            "Exit codes: 0 read to the end, 1 the log is damaged, 2 it cannot be read, or has no such type, shard or"
                    + " order."
        })
public final class LogCommand implements Callable<Integer> {
    @Option(
            names = "--data-dir",
            converter = RemoteLog.Converter.class,
            paramLabel = "DIR",
            description =
                    "A member's directory, the directory that contains node-0, node-1, …, or s3://BUCKET/PREFIX (default: that of lockstep.conf, or data).")
    private @Nullable Path dataDir;

    @Option(
            names = "--member",
            paramLabel = "N",
            description = "Id of the member whose log is read (default: the first that is up to date).")
    private @Nullable Integer member;

    @Mixin
    private final LogRangeOptions part = new LogRangeOptions();

    @Option(
            names = "--type",
            split = ",",
            paramLabel = "NAME",
            description = "Only inputs and outputs of these types: BestQuote, PlaceOrder, FillApplied, …")
    private List<String> types = new ArrayList<>();

    @Option(
            names = "--shard",
            paramLabel = "N",
            description = "Only entries of this shard, by number or name (BTCUSDT.spot#0).")
    private @Nullable String shard;

    @Option(names = "--order", paramLabel = "N", description = "Only entries of this order.")
    private @Nullable Long order;

    @Option(names = "--why", description = "Also print the risk checks of each input, with their values and limits.")
    private boolean why;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        final PrintWriter err = spec.commandLine().getErr();
        try {
            final LogTypes known = new LogTypes();
            final Set<String> wanted = types.stream().map(known::find).collect(Collectors.toSet());
            return print(wanted, err);
        } catch (LineOutput.ClosedException e) {
            return 0;
        } catch (DamagedLogException e) {
            err.println("lockstep archive log: " + e.getMessage());
            return 1;
        } catch (IOException e) {
            err.println("lockstep archive log: " + FileErrors.text(e));
            return 2;
        } catch (IllegalArgumentException | MissingStrategyError e) {
            err.println("lockstep archive log: " + e.getMessage());
            return 2;
        } finally {
            spec.commandLine().getOut().flush();
        }
    }

    private int print(Set<String> wantedTypes, PrintWriter err) throws IOException {
        final Path root = ProjectData.membersOr(dataDir);
        final Map<Integer, Path> directories = MemberDirectories.find(root);
        if (member != null && !directories.containsKey(member)) {
            throw new IOException(
                    "no member " + member + " in " + root + ": it contains the members " + directories.keySet());
        }
        final CellLogs cell = new CellLogs(directories);
        final MemberLog log = cell.require(member);
        final Path archive = log.directory().resolve("archive");
        final LogRange range = part.of(archive, cell.readableEnd(log));
        final LineOutput out = new LineOutput(spec.commandLine().getOut());
        final LogFilter filter = new LogFilter(
                range,
                wantedTypes,
                shard == null ? null : ShardFilter.of(shard, new History(archive, range.to())),
                order);
        final LogPrinter printer = new LogPrinter(out, filter, why);
        final Playhead playhead = new History(archive, range.to()).before(range.from(), printer);
        playhead.moveTo(range.to());
        return out.lines() > 0 ? 0 : sayWhyNothing(printer, playhead.position(), err);
    }

    /** An empty answer may be a mistake in the question. */
    private static int sayWhyNothing(LogPrinter printer, long end, PrintWriter err) {
        final String unknown = printer.unknown();
        err.println(
                "lockstep archive log: " + (unknown == null ? "nothing matches" : unknown) + " up to position " + end);
        return unknown == null ? 0 : 2;
    }
}
