package io.lockstep.bots;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.bots.run.RunCommand;
import io.lockstep.codecs.Release;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code ./lockstep bot}. */
@Command(
        name = "lockstep bot",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Runs and manages Python bots.",
        subcommands = {RunCommand.class},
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
