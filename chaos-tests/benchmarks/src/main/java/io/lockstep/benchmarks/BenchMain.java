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
import io.lockstep.codecs.Release;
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
    private BenchMain() {}

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return new CommandLine(new BenchMain()).setExecutionExceptionHandler((error, command, parsed) -> {
            command.getErr().println("lockstep bench: " + error.getMessage());
            LoggerFactory.getLogger(BenchMain.class).debug("it failed", error);
            return 2;
        });
    }
}
