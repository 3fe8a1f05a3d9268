package io.lockstep.compatibility;

import io.lockstep.cli.LockstepMain;
import io.lockstep.cli.Subcommand;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The commands of {@code ./lockstep}, read from the root command. */
final class LauncherCommands {
    private LauncherCommands() {}

    static List<String> names() {
        return Subcommand.all().stream().map(Subcommand::name).toList();
    }

    /** The commands that start a Java program, by name. */
    static Map<String, CommandSpec> programs() {
        final Map<String, CommandLine> tree = LockstepMain.tree().getSubcommands();
        final Map<String, CommandSpec> programs = new TreeMap<>();
        for (final Subcommand each : Subcommand.all()) {
            if (each.mainClass() != null) {
                programs.put(
                        each.name(),
                        Objects.requireNonNull(tree.get(each.name())).getCommandSpec());
            }
        }
        return programs;
    }
}
