package io.lockstep.services;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** Finds and runs external programs. A missing program skips the test, unless {@value #REQUIRE_SERVICES} is set. */
public final class Programs {
    public static final String REQUIRE_SERVICES = "LOCKSTEP_REQUIRE_SERVICES";

    private static final long TIMEOUT_SECONDS = 120;

    private Programs() {}

    /**
     * Returns the first of these programs that is on the PATH.
     *
     * @throws TestAbortedException if none is installed, which skips the calling test
     * @throws IllegalStateException instead, if {@value #REQUIRE_SERVICES} is set
     */
    public static Path require(String... names) {
        final String[] directories = System.getenv().getOrDefault("PATH", "").split(File.pathSeparator);
        return Stream.of(names)
                .flatMap(name -> Stream.of(directories).map(directory -> Path.of(directory, name)))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() -> missing(String.join(" or ", names)
                        + " is not on the PATH: run .ci/install-services, and add the directory that it prints"));
    }

    static RuntimeException missing(String message) {
        return System.getenv(REQUIRE_SERVICES) == null
                ? new TestAbortedException(message)
                : new IllegalStateException(message + " (" + REQUIRE_SERVICES + " is set)");
    }

    /** Runs a command to its end with this standard input, and returns its standard output. */
    public static String run(List<String> command, String input) throws IOException {
        try (TempDirectory files = new TempDirectory("run")) {
            final Process process = new ProcessBuilder(command)
                    .redirectInput(Files.writeString(files.resolve("in"), input).toFile())
                    .redirectOutput(files.resolve("out").toFile())
                    .redirectError(files.resolve("err").toFile())
                    .start();
            if (!awaitExit(process, TIMEOUT_SECONDS) || process.exitValue() != 0) {
                process.destroyForcibly();
                throw new IOException(command + " failed or timed out: " + Files.readString(files.resolve("err")));
            }
            return Files.readString(files.resolve("out"));
        }
    }

    static boolean awaitExit(Process process, long seconds) {
        try {
            return process.waitFor(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
