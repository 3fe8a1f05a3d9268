package io.lockstep.benchmarks;

import io.lockstep.benchmarks.age.AgeCommand;
import io.lockstep.benchmarks.backtest.BacktestCommand;
import io.lockstep.benchmarks.cell.BackstopCommand;
import io.lockstep.benchmarks.cell.CellCommand;
import io.lockstep.benchmarks.cell.FailoverCommand;
import io.lockstep.benchmarks.cell.ScaleCommand;
import io.lockstep.benchmarks.cluster.ClusterCommand;
import io.lockstep.benchmarks.cluster.DurabilityCommand;
import io.lockstep.benchmarks.cluster.SnapshotCommand;
import io.lockstep.benchmarks.connect.ConnectCommand;
import io.lockstep.benchmarks.data.DataCommand;
import io.lockstep.benchmarks.data.FeedCommand;
import io.lockstep.benchmarks.engine.EngineCommand;
import io.lockstep.benchmarks.engine.OrdersCommand;
import io.lockstep.benchmarks.python.PythonCommand;
import io.lockstep.benchmarks.replay.ReplayCommand;
import io.lockstep.benchmarks.stream.StreamCommand;
import io.lockstep.benchmarks.stream.TradesCommand;
import io.lockstep.benchmarks.venue.GatewayCommand;
import io.lockstep.benchmarks.venue.VenueCommand;
import io.lockstep.chaostests.reference.Installation;
import io.lockstep.codecs.Release;
import java.io.IOException;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code ./lockstep bench}: how fast, how small. */
@Command(
        name = "lockstep bench",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Benchmarks of the cell, engine, cluster, snapshots, replay, feed, paper venue, order"
                    + " gateway, live stream, failover and durability. Run them on an idle machine. Results:"
                    + " ops/docs/reference/performance.md"
        },
        subcommands = {
            EngineCommand.class,
            OrdersCommand.class,
            CellCommand.class,
            ScaleCommand.class,
            AgeCommand.class,
            ClusterCommand.class,
            SnapshotCommand.class,
            ReplayCommand.class,
            VenueCommand.class,
            GatewayCommand.class,
            StreamCommand.class,
            TradesCommand.class,
            FailoverCommand.class,
            BackstopCommand.class,
            DurabilityCommand.class,
            DataCommand.class,
            BacktestCommand.class,
            PythonCommand.class,
            FeedCommand.class,
            ConnectCommand.class
        },
        synopsisSubcommandLabel = "COMMAND")
public final class BenchMain {
    @CommandLine.Mixin
    private AgainstOptions against = new AgainstOptions();

    private BenchMain() {}

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        final BenchMain main = new BenchMain();
        return new CommandLine(main)
                .setExecutionStrategy(main::execute)
                .setExecutionExceptionHandler((error, command, parsed) -> {
                    command.getErr().println("lockstep bench: " + error.getMessage());
                    LoggerFactory.getLogger(BenchMain.class).debug("it failed", error);
                    return 2;
                });
    }

    private int execute(CommandLine.ParseResult parsed) {
        if (!against.isRequested()
                || !parsed.hasSubcommand()
                || parsed.subcommand().isUsageHelpRequested()) {
            return new CommandLine.RunLast().execute(parsed);
        }
        final CommandLine command = parsed.commandSpec().commandLine();
        try {
            return against.compare(parsed, Installation.current().home(), command.getOut(), command.getErr());
        } catch (IOException | InterruptedException | IllegalArgumentException e) {
            throw new CommandLine.ExecutionException(command, e.toString(), e);
        }
    }
}
