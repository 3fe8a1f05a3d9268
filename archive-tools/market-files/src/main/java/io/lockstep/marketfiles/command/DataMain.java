package io.lockstep.marketfiles.command;

import io.lockstep.codecs.Release;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code ./lockstep data}: what is in files with market data, and one file from many. */
@Command(
        name = "lockstep data",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Validates and converts market data files for backtests.",
        subcommands = {CheckCommand.class, ConvertCommand.class},
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Supported formats: ops/docs/market-files.md"})
public final class DataMain {
    private DataMain() {}

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return new CommandLine(new DataMain()).setParameterExceptionHandler(DataMain::onWrongOption);
    }

    /** Says what is wrong, where the usual way is to print all that is possible and hide it above. */
    private static int onWrongOption(ParameterException e, String[] arguments) {
        final CommandLine command = e.getCommandLine();
        final String name = command.getCommandSpec().qualifiedName();
        command.getErr().println(name + ": " + e.getMessage());
        UnmatchedArgumentException.printSuggestions(e, command.getErr());
        command.getErr().println("All options: ./" + name + " --help");
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }
}
