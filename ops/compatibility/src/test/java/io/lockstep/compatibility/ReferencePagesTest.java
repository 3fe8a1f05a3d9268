package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import io.lockstep.cli.LockstepMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;

/** Generates the command and settings references. Run it with {@code -DrewritePages=true} to accept a change. */
final class ReferencePagesTest {
    private static final Path OPS = Path.of(System.getProperty("lockstep.root", ".."), "ops");
    private static final int WIDTH = 120;
    private static final List<String> SETTINGS = List.of(
            "deployment",
            "node",
            "feed",
            "gateway",
            "edge",
            "connect",
            "notify",
            "offsite",
            "calc",
            "risk",
            "runner",
            "operator",
            "record",
            "history",
            "venue",
            "live",
            "vault");

    private final StringBuilder page = new StringBuilder();

    @Test
    void shouldListEveryCommandAsItsHelpDoes() throws IOException {
        page.append("# Commands\n\nGenerated from `--help` by `ReferencePagesTest`. Do not edit it. ")
                .append(
                        "[Testing](../development/testing.md) and [installing](../start/install.md) describe `test`, `fuzz`, `build` and `package`.\n");
        usage(LockstepMain.tree().getCommandSpec());
        LauncherCommands.programs().forEach((name, spec) -> command("##", name, spec));
        check("reference/commands.md");
    }

    @Test
    void shouldListEverySettingWithItsDefault() throws IOException {
        page.append("# Settings\n\nGenerated from the files in `ops/config` by `ReferencePagesTest`. Do not edit it. ")
                .append("Override a setting with `--config FILE` or `--set NAME=VALUE`.\n")
                .append("A setting without a text is covered by the text above it. ")
                .append(
                        "Instruments, shards, limits and strategies are described in [cell.conf](../../config/cell.conf).\n");
        for (final String name : SETTINGS) {
            final String file = name + ".conf";
            final ConfigObject root = ConfigFactory.parseFile(
                            OPS.resolve("config").resolve(file).toFile())
                    .root();
            page.append("\n## [%s](../../config/%s)\n\n| setting | default | meaning |\n|---|---|---|\n"
                    .formatted(file, file));
            settings(file, "", root.get(name) instanceof ConfigObject own ? own : root);
        }
        check("reference/settings.md");
    }

    private void command(String heading, String name, CommandSpec spec) {
        page.append('\n').append(heading).append(' ').append(name).append('\n');
        usage(spec);
        for (final Map.Entry<String, CommandLine> each : spec.subcommands().entrySet()) {
            command("###", name + " " + each.getKey(), each.getValue().getCommandSpec());
        }
    }

    private void usage(CommandSpec spec) {
        spec.usageMessage().autoWidth(false).width(WIDTH);
        page.append("\n```text\n");
        spec.commandLine()
                .getUsageMessage(Ansi.OFF)
                .lines()
                .forEach(line -> page.append(line.stripTrailing()).append('\n'));
        page.append("```\n");
    }

    /** Adds a row per setting, in the file's order. Included files have their own section. */
    private void settings(String file, String prefix, ConfigObject group) {
        group.entrySet().stream()
                .filter(each -> each.getValue().origin().description().contains(file))
                .sorted(Comparator.comparingInt((Map.Entry<String, ConfigValue> each) ->
                                each.getValue().origin().lineNumber())
                        .thenComparing(Map.Entry::getKey))
                .forEach(each -> setting(file, prefix + each.getKey(), each.getValue()));
    }

    private void setting(String file, String path, ConfigValue value) {
        final String meaning = String.join("", value.origin().comments())
                .strip()
                .replaceAll(" +", " ")
                .replace("<", "&lt;");
        if (value instanceof ConfigObject group && !group.isEmpty()) {
            if (!meaning.isEmpty()) {
                row(path, "", meaning);
            }
            settings(file, path + ".", group);
        } else {
            row(path, "`" + value.render(ConfigRenderOptions.concise()).replace(",\"", ", \"") + "`", meaning);
        }
    }

    private void row(String path, String value, String meaning) {
        page.append("| `%s` | %s | %s |\n".formatted(path, value.replace("|", "\\|"), meaning.replace("|", "\\|")));
    }

    private void check(String name) throws IOException {
        final Path file = OPS.resolve("docs").resolve(name);
        if (Boolean.getBoolean("rewritePages")) {
            Files.writeString(file, page);
        }
        assertThat(Files.readString(file))
                .as("%s is out of date: run this test with -DrewritePages=true", name)
                .isEqualTo(page.toString());
    }
}
