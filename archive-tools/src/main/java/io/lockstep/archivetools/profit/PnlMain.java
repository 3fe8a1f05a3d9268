package io.lockstep.archivetools.profit;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.log.CellLogs;
import io.lockstep.archivetools.log.DamagedLogException;
import io.lockstep.archivetools.log.MemberDirectories;
import io.lockstep.archivetools.log.MemberLog;
import io.lockstep.archivetools.log.ProjectData;
import io.lockstep.archivetools.log.RemoteLog;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.events.pnl.PnlKey;
import io.lockstep.strategies.MissingStrategyError;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep pnl}: PnL by strategy, shard, account and day. */
@Command(
        name = "lockstep pnl",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Prints PnL by strategy, shard, account and day.",
        description = {
            "Replays a member's log. It is read-only, and can run while the cell does. Open positions are"
                    + " valued at the mid price."
        },
        footer = {"", "Exit codes: 0 success, 1 the log is damaged, 2 it cannot be read."})
public final class PnlMain implements Callable<Integer> {
    @Option(
            names = "--data-dir",
            converter = RemoteLog.Converter.class,
            paramLabel = "DIR",
            description =
                    "A member's directory, the directory that contains node-0, node-1, …, or s3://BUCKET/PREFIX (default: that of lockstep.conf, or data).")
    private @Nullable Path dataDir;

    @Option(names = "--from", paramLabel = "DAY", description = "First day, such as 2026-11-21 (UTC).")
    private @Nullable LocalDate from;

    @Option(
            names = {"--through", "--to"},
            paramLabel = "DAY",
            description = "Last day, inclusive.")
    private @Nullable LocalDate to;

    @Option(names = "--before", paramLabel = "DAY", description = "End before this day (UTC), such as 2026-02-01.")
    private @Nullable LocalDate before;

    @Option(names = "--json", description = "Print one JSON object, for scripts.")
    private boolean isJson;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return ArchiveMain.handled(new CommandLine(new PnlMain()));
    }

    @Override
    public Integer call() {
        final PrintWriter err = spec.commandLine().getErr();
        try {
            print();
            return 0;
        } catch (DamagedLogException e) {
            err.println("lockstep pnl: " + e.getMessage());
            return 1;
        } catch (IOException e) {
            err.println("lockstep pnl: " + FileErrors.text(e));
            return 2;
        } catch (MissingStrategyError | IllegalArgumentException e) {
            err.println("lockstep pnl: " + e.getMessage());
            return 2;
        }
    }

    private void print() throws IOException {
        if (before != null && to != null) {
            throw new IllegalArgumentException("give only one of --before, --through and --to");
        }
        to = before == null ? to : before.minusDays(1);
        final CellLogs cell = new CellLogs(MemberDirectories.find(ProjectData.membersOr(dataDir)));
        final MemberLog log = cell.require(null);
        final History history = new History(log.directory().resolve("archive"), cell.readableEnd(log));
        final PnlReplay pnl = PnlReplay.of(history);
        final Map<PnlKey, Pnl> profits = pnl.totals().entrySet().stream()
                .filter(each -> isWanted(each.getKey().day()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        final PrintWriter out = spec.commandLine().getOut();
        final ProfitTables tables = new ProfitTables(profits, pnl.estimatedShards(), pnl.firstNs(), pnl.lastNs());
        if (isJson) {
            out.println(tables.json());
        } else {
            tables.print(out, pnl.names());
        }
        out.flush();
    }

    private boolean isWanted(LocalDate day) {
        return (from == null || !day.isBefore(from)) && (to == null || !day.isAfter(to));
    }
}
