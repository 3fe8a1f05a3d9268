package io.lockstep.archivetools;

import io.lockstep.archivetools.cli.BisectCommand;
import io.lockstep.archivetools.cli.CapsuleCommand;
import io.lockstep.archivetools.cli.ExportCommand;
import io.lockstep.archivetools.cli.LogCommand;
import io.lockstep.archivetools.cli.ReplayCommand;
import io.lockstep.archivetools.cli.StateCommand;
import io.lockstep.archivetools.cli.VerifyCommand;
import io.lockstep.archivetools.cli.WhatIfCommand;
import io.lockstep.archivetools.cli.WhyCommand;
import io.lockstep.archivetools.cli.WhyNotCommand;
import io.lockstep.archivetools.cli.WireCommand;
import io.lockstep.codecs.Release;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code ./lockstep archive}: reads the log; changes nothing. */
@Command(
        name = "lockstep archive",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Reads the archives of members and gateways. Every command is read-only.",
        subcommands = {
            WhyCommand.class,
            WhyNotCommand.class,
            WhatIfCommand.class,
            ReplayCommand.class,
            BisectCommand.class,
            ExportCommand.class,
            CapsuleCommand.class,
            StateCommand.class,
            LogCommand.class,
            WireCommand.class,
            VerifyCommand.class
        },
        synopsisSubcommandLabel = "COMMAND")
public final class ArchiveMain {
    private ArchiveMain() {}

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    public static CommandLine commandLine() {
        return handled(new CommandLine(new ArchiveMain()).setCaseInsensitiveEnumValuesAllowed(true));
    }

    /**
     * Errors in one line, which says what is wrong: a log of a newer version, say. What goes wrong does not end with 1, which is an
     * answer of many programs.
     */
    public static CommandLine handled(CommandLine commandLine) {
        return commandLine
                .setParameterExceptionHandler(ArchiveMain::onWrongOption)
                .setExecutionStrategy(ArchiveMain::run)
                .setExecutionExceptionHandler((e, command, parsed) -> {
                    final String name = command.getCommandSpec().qualifiedName();
                    command.getErr().println(name + ": " + e.getMessage());
                    LoggerFactory.getLogger(ArchiveMain.class).debug("it failed", e);
                    return command.getCommandSpec().exitCodeOnInvalidInput();
                });
    }

    private static int run(ParseResult parsed) {
        try {
            return new RunLast().execute(parsed);
        } catch (OutOfMemoryError e) {
            final CommandLine command = parsed.asCommandLineList().getLast();
            command.getErr()
                    .println(command.getCommandSpec().qualifiedName() + ": not enough memory (" + e.getMessage()
                            + "). Increase the heap: LOCKSTEP_JAVA_OPTIONS=-Xmx4g ./lockstep …");
            return command.getCommandSpec().exitCodeOnInvalidInput();
        }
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
