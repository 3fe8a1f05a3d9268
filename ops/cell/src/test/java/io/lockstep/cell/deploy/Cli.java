package io.lockstep.cell.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.FreePorts;
import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.IntStream;
import picocli.CommandLine;

/** The result of a command that ran in this JVM. */
public record Cli(int exitCode, String output) {
    public static Cli run(Object command, String... arguments) {
        final StringWriter text = new StringWriter();
        final PrintWriter writer = new PrintWriter(text, true);
        final int exitCode =
                new CommandLine(command).setOut(writer).setErr(writer).execute(arguments);
        return new Cli(exitCode, text.toString());
    }

    /** Creates a deployment on free ports of this machine. */
    public static Deployment init(Path directory) throws IOException {
        final int basePort = FreePorts.find(IntStream.rangeClosed(0, 130).toArray());
        run(new InitMain(), directory.toString(), "--base-port", Integer.toString(basePort))
                .expect(0);
        return Deployment.load(directory.resolve("lockstep.conf"));
    }

    public String expect(int expected) {
        assertThat(exitCode).as(output).isEqualTo(expected);
        return output;
    }
}
