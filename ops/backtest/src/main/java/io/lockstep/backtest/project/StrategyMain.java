package io.lockstep.backtest.project;

import io.lockstep.codecs.Release;
import io.lockstep.strategies.StrategyJarException;
import java.io.IOException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code ./lockstep strategy}: creates, builds and checks strategy projects. */
@Command(
        name = "lockstep strategy",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Creates, builds, checks and deploys your own strategies.",
        subcommands = {
            NewCommand.class,
            BuildCommand.class,
            CheckCommand.class,
            VerifyCommand.class,
            DeployCommand.class
        },
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "In a running cell: lockstep strategy start | stop | pause | resume | exit NAME",
            "",
            "Exit codes: 0 success, 1 the strategy failed a build or check, 2 invalid options or unreadable files."
        })
public final class StrategyMain {
    private StrategyMain() {}

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    public static CommandLine commandLine() {
        return new CommandLine(new StrategyMain())
                .setParameterExceptionHandler(StrategyMain::onWrongOption)
                .setExecutionExceptionHandler((thrown, command, _) -> {
                    if (thrown instanceof IOException || thrown instanceof IllegalArgumentException) {
                        command.getErr().println(name(command) + ": " + thrown.getMessage());
                        return thrown instanceof StrategyJarException ? 1 : 2;
                    }
                    throw thrown;
                });
    }

    private static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName();
    }

    /** Prints only the error: the full usage would push it off the screen. */
    private static int onWrongOption(ParameterException e, String[] arguments) {
        final CommandLine command = e.getCommandLine();
        command.getErr().println(name(command) + ": " + e.getMessage());
        UnmatchedArgumentException.printSuggestions(e, command.getErr());
        command.getErr().println("All options: " + name(command) + " --help");
        return 2;
    }
}
