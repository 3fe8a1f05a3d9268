package io.lockstep.gatewayingress.command;

import io.lockstep.commands.AssignPosition;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.SetParameter;
import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands that define, control and configure strategies. */
@SuppressWarnings("NullAway.Init")
final class StrategyCommands {
    /** The actions that are not an exit. */
    enum Action {
        START,
        STOP,
        PAUSE,
        RESUME
    }

    private StrategyCommands() {}

    @Command(name = "strategy", description = "Starts, stops, pauses or resumes a strategy.")
    static final class Control extends Subcommand.Binding {
        @Parameters(index = "0", paramLabel = "ACTION", description = "${COMPLETION-CANDIDATES}")
        Action action;

        @Parameters(index = "1", paramLabel = "STRATEGY", description = "Name or number.")
        String strategy;

        @Override
        OperatorCommand bind() {
            return new ControlStrategy(strategy, StrategyAction.valueOf(action.name()));
        }
    }

    @Command(name = "exit", description = "Makes a strategy close its positions and stop.")
    static final class Exit extends Subcommand {
        @Parameters(index = "0", paramLabel = "STRATEGY", description = "Name or number.")
        String strategy;

        @Option(names = "--force", description = "Close at once, with market orders.")
        boolean force;

        @Override
        public Integer call() {
            final ControlStrategy exit =
                    new ControlStrategy(strategy, force ? StrategyAction.FORCE_EXIT : StrategyAction.GRACEFUL_EXIT);
            return parent.run(Routing.of(exit), commands -> {
                final Directory.Strategy before =
                        commands.query(cell -> cell.directory().strategy(strategy));
                final String summary = commands.execute(exit);
                PositionReport.warnOfUnclosed(commands, before, force);
                return summary;
            });
        }
    }

    @Command(name = "set", description = "Changes a strategy's parameter.")
    static final class Parameter extends Subcommand.Binding {
        @Parameters(index = "0", paramLabel = "STRATEGY", description = "Name or number.")
        String strategy;

        @Parameters(index = "1", paramLabel = "PARAMETER", description = "For example halfSpreadPpm.")
        String parameter;

        @Parameters(
                index = "2",
                paramLabel = "VALUE",
                description = "With its unit: 0.01BTC, 500ms, 0.05%% or 5bp. Without one, …Lots is in the base asset,"
                        + " …Ns in nanoseconds and …Ppm in parts per million.")
        String value;

        @Override
        OperatorCommand bind() {
            return new SetParameter(strategy, parameter, value);
        }
    }

    @Command(
            name = "define-strategy",
            description =
                    "Defines a strategy without cell.conf. It is stopped at first, and has its default parameters.")
    static final class Define extends Subcommand {
        @Parameters(index = "0", paramLabel = "ID", description = "A number that no other strategy has.")
        String id;

        @Parameters(index = "1", paramLabel = "NAME", description = "Up to 32 ASCII characters.")
        String name;

        @Option(
                names = "--kind",
                required = true,
                paramLabel = "KIND",
                description = "An included strategy such as market-maker, or one in a jar that every member has.")
        String kind;

        @Option(
                names = "--shard",
                required = true,
                paramLabel = "SHARD",
                description =
                        "The pair, such as BTCUSDT, or a shard's name or number. A portfolio strategy takes up to 200, separated by commas.")
        String shard;

        @Option(names = "--other-shard", paramLabel = "SHARD", description = "The second leg of a pair.")
        @Nullable
        String otherShard;

        @Override
        public Integer call() {
            return parent.run(
                    new Routing(shard, null, null, false),
                    commands -> commands.execute(new DefineStrategy(
                            id, name, commands.desk().versions().installed(kind), shard, otherShard)));
        }
    }

    @Command(
            name = "assign",
            description =
                    "Moves a position to another owner, such as one that is UNOWNED after a restore. Nothing is traded.")
    static final class Assign extends Subcommand.Binding {
        @Option(
                names = "--shard",
                required = true,
                paramLabel = "SHARD",
                description = "The pair, such as BTCUSDT, or a shard's name or number.")
        String shard;

        @Option(
                names = "--to",
                required = true,
                paramLabel = "OWNER",
                description = "A strategy or bot; unassigned for the operator.")
        String to;

        @Option(names = "--from", paramLabel = "OWNER", description = "The current holder (default: unassigned).")
        @Nullable
        String from;

        @Option(
                names = "--quantity",
                paramLabel = "QUANTITY",
                description =
                        "Move only this part. Without it, all is moved, and the shard's strategies are unblocked.")
        @Nullable
        String quantity;

        @Option(names = "--stop", paramLabel = "PRICE", description = "Also set the receiving strategy's stop-loss.")
        @Nullable
        String stop;

        @Override
        OperatorCommand bind() {
            return new AssignPosition(shard, to, from, quantity, stop);
        }
    }
}
