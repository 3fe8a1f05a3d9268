package io.lockstep.chaostests.chaos.containers;

import io.lockstep.cell.deploy.Shell;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Commands of this machine. */
public final class HostCommands {
    private HostCommands() {}

    /**
     * Runs a command and gives what it printed.
     *
     * @throws IOException where it fails, or is not over in five minutes, with what it said
     */
    public static String run(String... command) throws IOException {
        return runAs(String.join(" ", command), List.of(command));
    }

    /** @param name what errors call it, where its words are too many */
    static String runAs(String name, List<String> command) throws IOException {
        final List<String> withErrors = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" 2>&1", "sh"));
        withErrors.addAll(command);
        final Shell.Result result = Shell.withTimeout(Duration.ofMinutes(5)).run(withErrors);
        if (result.exitCode() != 0) {
            throw new IOException(name + " exited with " + result.exitCode() + ": "
                    + result.output().strip());
        }
        return result.output().strip();
    }

    /** Like {@link #run}, where it does not matter whether it works. */
    public static void tryTo(String... command) {
        try {
            run(command);
        } catch (IOException e) {
            // it is cleared away, or was not there
        }
    }
}
