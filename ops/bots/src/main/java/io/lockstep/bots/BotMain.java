package io.lockstep.bots;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.bots.run.CheckCommand;
import io.lockstep.bots.run.OptimizeCommand;
import io.lockstep.bots.run.RunCommand;
import io.lockstep.bots.runner.RunnerCommand;
import io.lockstep.bots.supervisor.ControlCommands;
import io.lockstep.bots.supervisor.ListCommand;
import io.lockstep.bots.supervisor.LogsCommand;
import io.lockstep.bots.supervisor.NewCommand;
import io.lockstep.bots.supervisor.PushCommand;
import io.lockstep.codecs.Release;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code ./lockstep bot}. */
@Command(
        name = "lockstep bot",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Runs and manages Python bots.",
        subcommands = {
            NewCommand.class,
            CheckCommand.class,
            OptimizeCommand.class,
            RunCommand.class,
            PushCommand.class,
            ControlCommands.Start.class,
            ControlCommands.Stop.class,
            ControlCommands.Rollback.class,
            ControlCommands.Remove.class,
            ListCommand.class,
            LogsCommand.class,
            RunnerCommand.class
        },
        synopsisSubcommandLabel = "COMMAND")
public final class BotMain {
    private BotMain() {}

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    public static CommandLine commandLine() {
        return ArchiveMain.handled(new CommandLine(new BotMain()));
    }
}
