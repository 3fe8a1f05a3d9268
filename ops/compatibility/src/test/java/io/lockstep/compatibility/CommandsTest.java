package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Commands, their options and arguments, and exit codes: as the launcher and the programs that it starts have them. */
final class CommandsTest {
    /** In a help text: a number and what it means, up to the next one. */
    private static final Pattern EXIT_CODE = Pattern.compile("(\\d) (.+?)(?=[,;] \\d |[.,;]?$)");

    /** No released value of these options has a comma, so none has changed its meaning. */
    private static final Set<String> BECAME_LISTS = Set.of("data download --venue", "go-live --site");

    private final Set<String> today = new TreeSet<>();

    @Test
    void shouldHaveAllThatWasReleased() throws IOException, ClassNotFoundException {
        today.addAll(LauncherCommands.names());
        LauncherCommands.programs().forEach(this::collect);
        assertThat(today).hasSizeGreaterThan(200);
        new ReleasedList("commands").check(today);
    }

    private void collect(String command, CommandSpec spec) {
        today.add(command);
        assertThat(spec.optionsMap()).as(command).containsKeys("--help", "--version");
        mustFlow(command, spec.usageMessage().description());
        mustFlow(command, spec.usageMessage().footer());
        for (OptionSpec option : spec.options()) {
            if (option.usageHelp() || option.versionHelp()) {
                continue;
            }
            for (String name : option.names()) {
                collect(command, name, option);
            }
        }
        for (PositionalParamSpec argument : spec.positionalParameters()) {
            collect(command, "argument " + (argument.index().min() + 1), argument);
        }
        exitCodes(command, spec);
        spec.subcommands().forEach((name, more) -> collect(command + " " + name, more.getCommandSpec()));
    }

    private void collect(String command, String name, ArgSpec argument) {
        mustFlow(command + " " + name, argument.description());
        final boolean hasValue = argument.arity().max() > 0;
        final String value = !argument.splitRegex().isEmpty() ? "=VALUE,VALUE" : hasValue ? "=VALUE" : "";
        today.add(command + " " + name + value + (argument.isMultiValue() ? ", may be repeated" : ""));
        if (argument.isMultiValue()
                && hasValue
                && (argument.splitRegex().isEmpty() || BECAME_LISTS.contains(command + " " + name))) {
            today.add(command + " " + name + "=VALUE"); // a repeatable option can still be given once
        }
        if (argument.required() && argument.group() == null) {
            today.add(command + " needs " + name);
        }
        if (argument.completionCandidates() != null) {
            argument.completionCandidates().forEach(known -> today.add(command + " " + name + "=" + known));
        }
    }

    /** A line that ends within a sentence breaks it at another place than the terminal does, and a list of commands shows half of it. */
    private static void mustFlow(String where, String... lines) {
        for (int i = 1; i < lines.length; i++) {
            if (!lines[i].isBlank() && !lines[i - 1].isBlank() && !lines[i - 1].startsWith(" ")) {
                assertThat(lines[i - 1]).as("a line of the help of " + where).matches(".*[.:]");
            }
        }
    }

    private void exitCodes(String command, CommandSpec spec) {
        final String help = String.join(" ", spec.usageMessage().description()) + " "
                + String.join(" ", spec.usageMessage().footer());
        final Matcher codes = Pattern.compile("Exit codes?:? ([^.]*)").matcher(help);
        while (codes.find()) {
            final Matcher code = EXIT_CODE.matcher(codes.group(1));
            while (code.find()) {
                today.add(command + " exits with " + code.group(1));
            }
        }
    }
}
