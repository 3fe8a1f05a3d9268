package io.lockstep.archivetools;

import io.lockstep.archivetools.cli.BisectCommand;
import io.lockstep.archivetools.cli.CapsuleCommand;
import io.lockstep.archivetools.cli.ExportCommand;
import io.lockstep.archivetools.cli.IndexCommand;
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
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code ./lockstep archive}: reads the log; changes nothing. */
@Command(
        name = "lockstep archive",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Reads the archives of members and gateways. No command changes them.",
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
            IndexCommand.class,
            VerifyCommand.class
        },
        synopsisSubcommandLabel = "COMMAND")
public final class ArchiveMain {
    private ArchiveMain() {}

    public static void main(String[] args) {
        System.exit(commandLineFor(args.length == 0 ? "" : args[0]).execute(args));
    }

    /** Loads only the named subcommand, because building the models of all takes a large part of a query's time. */
    static CommandLine commandLineFor(String subcommand) {
        final Command root = ArchiveMain.class.getAnnotation(Command.class);
        for (final Class<?> each : root.subcommands()) {
            if (each.getAnnotation(Command.class).name().equals(subcommand)) {
                return configured(new CommandLine(CommandSpec.create().name(root.name())).addSubcommand(each));
            }
        }
        return commandLine();
    }

    public static CommandLine commandLine() {
        return configured(new CommandLine(new ArchiveMain()));
    }

    private static CommandLine configured(CommandLine commandLine) {
        return handled(commandLine.setCaseInsensitiveEnumValuesAllowed(true));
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
                            + "). Increase the heap: LOCKSTEP_JAVA_OPTIONS=-Xmx4g lockstep …");
            return command.getCommandSpec().exitCodeOnInvalidInput();
        }
    }

    /** Says what is wrong, where the usual way is to print all that is possible and hide it above. */
    private static int onWrongOption(ParameterException e, String[] arguments) {
        final CommandLine command = e.getCommandLine();
        final String name = command.getCommandSpec().qualifiedName();
        command.getErr().println(name + ": " + e.getMessage());
        UnmatchedArgumentException.printSuggestions(e, command.getErr());
        command.getErr().println("All options: " + name + " --help");
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }
}
