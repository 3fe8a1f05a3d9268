package io.lockstep.services;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;

/** Runs a process to its end and gives what it printed. */
public final class ChildOutput {
    private ChildOutput() {}

    /** @throws IOException where it did not end well, with what it printed; what it had to say is on standard error */
    public static List<String> of(List<String> command) throws IOException, InterruptedException {
        final Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        final List<String> lines;
        try (BufferedReader reader = process.inputReader()) {
            lines = reader.lines().toList();
        }
        final int status = process.waitFor();
        if (status != 0) {
            throw new IOException("a process exited with " + status + ": " + String.join("\n", lines));
        }
        return lines;
    }
}
