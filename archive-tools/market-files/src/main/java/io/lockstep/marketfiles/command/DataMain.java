package io.lockstep.marketfiles.command;

import io.lockstep.codecs.Release;
import java.util.ServiceLoader;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code ./lockstep data}: commands for historical market data. */
@Command(
        name = "lockstep data",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Downloads, validates and converts historical market data.",
        subcommands = {CheckCommand.class, ConvertCommand.class, SampleCommand.class},
        modelTransformer = DataMain.AddCommands.class,
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Downloads and the cache: ops/docs/research/history.md. File formats: ops/docs/research/market-files.md."
        })
public final class DataMain {
    /** Adds the subcommands of other modules. */
    static final class AddCommands implements CommandLine.IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec data) {
            for (final DataCommands module : ServiceLoader.load(DataCommands.class)) {
                module.commands().forEach(command -> data.addSubcommand(null, new CommandLine(command)));
            }
            return data;
        }
    }

    private DataMain() {}

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    public static CommandLine commandLine() {
        return new CommandLine(new DataMain()).setParameterExceptionHandler(DataMain::onWrongOption);
    }

    /** Prints only the error: the full usage would push it off the screen. */
    private static int onWrongOption(ParameterException e, String[] arguments) {
        final CommandLine command = e.getCommandLine();
        final String name = command.getCommandSpec().qualifiedName();
        command.getErr().println(name + ": " + e.getMessage());
        UnmatchedArgumentException.printSuggestions(e, command.getErr());
        command.getErr().println("All options: " + name + " --help");
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }
}
