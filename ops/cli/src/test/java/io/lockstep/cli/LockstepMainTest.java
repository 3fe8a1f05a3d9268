package io.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.Release;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LockstepMainTest {
    private static String run(int exitCode, String... arguments) {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        assertThat(LockstepMain.commandLine().setOut(out).setErr(out).execute(arguments))
                .isEqualTo(exitCode);
        return text.toString();
    }

    @Test
    void shouldListOnlyTheEverydayCommands() {
        final String help = run(0, "--help");
        assertThat(run(0)).isEqualTo(help).contains("  kill ", "help --all");
        assertThat(help.lines().filter(line -> line.matches("  [a-z].*"))).hasSize(21);
    }

    @Test
    void shouldListEveryCommandWithinEightyColumns() {
        final String help = run(0, "--all", "--help");
        assertThat(Subcommand.all())
                .allSatisfy(each -> assertThat(help).contains("  " + each.name() + " ", each.summary()));
        assertThat(help.lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    void shouldNameTheDirectoryOfTheManualOnOneLine() {
        final String home = "/opt/100% " + "long/".repeat(20) + "lockstep";
        assertThat(LockstepMain.commandLine(home).getUsageMessage()).contains("help --all", "ops/docs", home);
    }

    @Test
    void shouldPrintTheVersion() {
        assertThat(run(0, "--version").strip()).isEqualTo(Release.NAME);
    }

    @Test
    void shouldNameAnUnknownCommandOrOption() {
        assertThat(run(2, "gatewy", "--id", "1")).contains("there is no command gatewy", "lockstep gateway");
        assertThat(run(2, "stop"))
                .contains("lockstep down", "strategy stop NAME")
                .doesNotContain("lockstep top");
        assertThat(run(2, "exit", "dips")).contains("strategy exit NAME").doesNotContain("lockstep init");
        assertThat(run(2, "--verbose")).contains("--verbose", "lockstep --help");
    }

    @Test
    void shouldCompleteCommandsAndOptionsInBash(@TempDir Path directory) throws IOException {
        final Path script = Files.writeString(directory.resolve("completion"), CompletionMain.script());

        assertThat(complete(script, "gate")).isEqualTo("gateway");
        assertThat(complete(script, "node --con")).isEqualTo("--config");
        assertThat(complete(script, "command cancel-")).isEqualTo("cancel-all");
    }

    private static String complete(Path script, String typed) throws IOException {
        final String program = """
            . "$1"
            compopt() { :; } # available only in an interactive completion
            COMP_LINE="lockstep $2" COMP_WORDS=(lockstep $2)
            COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
            _complete_lockstep
            echo "${COMPREPLY[@]}"
            """;
        final Process bash = new ProcessBuilder("bash", "-c", program, "bash", script.toString(), typed)
                .redirectErrorStream(true)
                .start();
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }
}
