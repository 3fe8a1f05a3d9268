package io.lockstep.cell.deploy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs another program, such as {@code systemctl} or {@code kubectl}, to its end. */
@FunctionalInterface
public interface Shell {
    /** @param output standard output, or standard error if the program failed */
    record Result(int exitCode, String output) {}

    /** @throws IOException if it cannot be started, or exceeds the timeout */
    Result run(List<String> command) throws IOException;

    /** @return its standard output */
    default String require(List<String> command) throws IOException {
        final Result result = run(command);
        if (result.exitCode() != 0) {
            throw new IOException(String.join(" ", command) + " exited with " + result.exitCode() + ": "
                    + result.output().strip());
        }
        return result.output();
    }

    static Shell withTimeout(Duration timeout) {
        return command -> execute(command, timeout);
    }

    private static Result execute(List<String> command, Duration timeout) throws IOException {
        final Path out = Files.createTempFile("lockstep-", ".out");
        final Path err = Files.createTempFile("lockstep-", ".err");
        try {
            final Process process = new ProcessBuilder(command)
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start();
            process.getOutputStream().close();
            if (!process.waitFor(timeout)) {
                process.destroyForcibly();
                throw new IOException(String.join(" ", command) + " did not end within " + timeout.toSeconds() + " s");
            }
            final Path output = process.exitValue() == 0 || Files.size(err) == 0 ? out : err;
            return new Result(process.exitValue(), new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while running " + command.getFirst(), e);
        } finally {
            Files.delete(out);
            Files.delete(err);
        }
    }
}
