package io.lockstep.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The commands of {@code ./lockstep}, read from the launcher script. */
final class LauncherCommands {
    private static final Path LAUNCHER = Path.of(System.getProperty("lockstep.root", ".."), "lockstep");

    /** A case of the launcher: the command's name and its body. */
    private static final Pattern CASE = Pattern.compile("(?ms)^ {4}([a-z-]+)\\)(.*?);;");

    private static final Pattern MAIN = Pattern.compile("\\brun \\S+ ([\\w.]+Main) ");

    private LauncherCommands() {}

    static List<String> names() throws IOException {
        return cases().stream().map(each -> each.group(1)).toList();
    }

    /** The commands that start a Java program, by name. */
    static Map<String, CommandSpec> programs() throws IOException, ClassNotFoundException {
        final Map<String, CommandSpec> programs = new TreeMap<>();
        for (final MatchResult each : cases()) {
            final Matcher main = MAIN.matcher(each.group(2));
            if (main.find()) {
                programs.put(
                        each.group(1), new CommandLine(Class.forName("io.lockstep." + main.group(1))).getCommandSpec());
            }
        }
        return programs;
    }

    private static List<MatchResult> cases() throws IOException {
        return CASE.matcher(Files.readString(LAUNCHER)).results().toList();
    }
}
