package io.lockstep.archivetools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;

final class ArchiveMainTest {
    /** Its 1 would mean no. */
    @Command(name = "lockstep question")
    private static final class Greedy implements Callable<Integer> {
        @Override
        public Integer call() {
            throw new OutOfMemoryError("Java heap space");
        }
    }

    private static String run(CommandLine command, String... arguments) {
        final StringWriter text = new StringWriter();
        final int exitCode = command.setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(arguments);
        return exitCode + " " + text;
    }

    @Test
    void shouldBehaveTheSameWithOnlyOneSubcommandLoaded() {
        assertThat(ArchiveMain.commandLineFor("why").getSubcommands()).containsOnlyKeys("why");
        for (final String name : ArchiveMain.commandLine().getSubcommands().keySet()) {
            for (final String option : List.of("--help", "--version", "--unknown", "--data-dir=missing")) {
                assertThat(run(ArchiveMain.commandLineFor(name), name, option))
                        .isEqualTo(run(ArchiveMain.commandLine(), name, option));
            }
        }
    }

    @Test
    void shouldNotTakeALackOfMemoryForAnAnswer() {
        final StringWriter err = new StringWriter();
        final CommandLine command =
                ArchiveMain.handled(new CommandLine(new Greedy())).setErr(new PrintWriter(err));
        assertThat(command.execute()).isEqualTo(2);
        assertThat(err.toString())
                .startsWith("lockstep question: not enough memory (Java heap space)")
                .contains("LOCKSTEP_JAVA_OPTIONS=-Xmx");
    }
}
