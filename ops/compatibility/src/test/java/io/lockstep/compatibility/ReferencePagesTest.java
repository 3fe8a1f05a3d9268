package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cli.LockstepMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the command reference, and checks the settings guide. {@code -DrewritePages=true} accepts a change. */
final class ReferencePagesTest {
    private static final Path OPS = Path.of(System.getProperty("lockstep.root", ".."), "ops");
    private static final int WIDTH = 120;
    private static final String INTRODUCTION = """
            # Commands

            Generated from `--help` by `ReferencePagesTest`. Do not edit it. An option that several commands share is described
            at the first of them. [Testing](../development/testing.md) and [installing](../start/install.md) describe `test`, `fuzz`,
            `build` and `package`.
            """;

    private final StringBuilder page = new StringBuilder(INTRODUCTION);

    /** The first command that has each option, by the option's whole help text. */
    private final Map<String, String> describedAt = new HashMap<>();

    @Test
    void shouldListEveryCommandAsItsHelpDoes() throws IOException {
        final CommandSpec root = LockstepMain.tree().getCommandSpec();
        root.usageMessage().autoWidth(false).width(WIDTH);
        block(root.commandLine().getUsageMessage(Ansi.OFF));
        LauncherCommands.programs().forEach((name, spec) -> command("##", name, spec));

        final Path file = OPS.resolve("docs/reference/commands.md");
        if (Boolean.getBoolean("rewritePages")) {
            Files.writeString(file, page);
        }
        assertThat(Files.readString(file))
                .as("%s is out of date: run this test with -DrewritePages=true", file)
                .isEqualTo(page.toString());
    }

    @Test
    void shouldLinkEverySettingsFile() throws IOException {
        try (Stream<Path> files = Files.list(OPS.resolve("config"))) {
            assertThat(Files.readString(OPS.resolve("docs/reference/settings.md")))
                    .contains(files.map(file -> file.getFileName().toString())
                            .filter(name -> name.endsWith(".conf") && !name.startsWith("cell-"))
                            .map(name -> "(../../config/" + name + ")")
                            .toList());
        }
    }

    private void command(String heading, String name, CommandSpec spec) {
        spec.usageMessage().autoWidth(false).width(WIDTH);
        final Help help = new Help(spec, Help.defaultColorScheme(Ansi.OFF));
        final List<OptionSpec> own = new ArrayList<>();
        final Map<String, StringJoiner> shared = new LinkedHashMap<>();
        for (final OptionSpec option : options(spec)) {
            final String text = help.optionListExcludingGroups(List.of(option)).replaceAll("\\s", "");
            final String first = describedAt.putIfAbsent(text, name);
            if (first == null) {
                own.add(option);
            } else {
                shared.computeIfAbsent(first, _ -> new StringJoiner(", "))
                        .add("`" + String.join("/", option.names()) + "`");
            }
        }
        page.append("\n%s %s\n".formatted(heading, name));
        block(synopsis(name, help)
                + help.header()
                + help.description()
                + help.parameterList(spec.positionalParameters())
                + help.optionListExcludingGroups(own)
                + help.exitCodeListHeading()
                + help.exitCodeList()
                + help.footerHeading()
                + help.footer());
        final StringJoiner links = new StringJoiner("; ", "\nAlso ", ".\n").setEmptyValue("");
        shared.forEach((first, names) -> links.add("[%s](#%s)".formatted(names, first.replace(' ', '-'))));
        page.append(links);
        spec.subcommands().forEach((word, each) -> command("###", name + " " + word, each.getCommandSpec()));
    }

    private static List<OptionSpec> options(CommandSpec spec) {
        return spec.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .toList();
    }

    /** Only what the option list does not show: required options, dependencies between options, and arguments. */
    private static String synopsis(String name, Help help) {
        final CommandSpec spec = help.commandSpec();
        if (spec.usageMessage().customSynopsis().length > 0) {
            return help.customSynopsis();
        }
        final StringJoiner words = new StringJoiner(" ", "lockstep " + name + " ", "\n").setEmptyValue("");
        options(spec).stream()
                .filter(option -> option.required() && option.group() == null)
                .forEach(option -> words.add(option.longestName() + "=" + option.paramLabel()));
        spec.argGroups().stream().filter(ArgGroupSpec::validate).forEach(group -> words.add(group.synopsis()));
        spec.positionalParameters().stream()
                .filter(argument -> !argument.hidden() && argument.group() == null)
                .forEach(argument -> words.add(help.parameterLabelRenderer()
                        .renderParameterLabel(argument, Ansi.OFF, List.of())
                        .plainString()));
        return words.toString();
    }

    private void block(String text) {
        page.append("\n```text\n");
        text.lines().forEach(line -> page.append(line.stripTrailing()).append('\n'));
        page.append("```\n");
    }
}
