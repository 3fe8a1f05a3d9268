package io.lockstep.cell;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs Prometheus's promtool. A test that uses it is skipped if it is not installed. */
final class Promtool {
    private Promtool() {}

    record Result(int exitCode, String output) {}

    /** @param directory for its input and output */
    static Result run(Path directory, String input, String... arguments) throws IOException, InterruptedException {
        final boolean isInstalled = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool")));
        assumeTrue(isInstalled, "promtool is not installed; on Debian it is in the package prometheus");
        final Path output = directory.resolve("promtool.out");
        final Process process = new ProcessBuilder(Stream.concat(Stream.of("promtool"), Stream.of(arguments))
                        .toList())
                .redirectInput(Files.writeString(directory.resolve("promtool.in"), input)
                        .toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(1, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            throw new IOException("promtool did not finish within a minute");
        }
        return new Result(process.exitValue(), Files.readString(output));
    }
}
