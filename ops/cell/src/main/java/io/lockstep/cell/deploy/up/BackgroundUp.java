package io.lockstep.cell.deploy.up;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/** {@code up --detach}: runs {@code up} in a session of its own, and relays its output until it reports the result of the start. */
final class BackgroundUp {
    static final String OPTION = "--in-background";

    private static final String RESULT = "start ended with ";

    private BackgroundUp() {}

    /** The line after which the foreground exits. Later output is discarded, and is in the logs. */
    static String result(boolean isStarted) {
        return RESULT + (isStarted ? 0 : 1);
    }

    /** Returns the exit code. */
    static int start(List<String> options, Consumer<String> lines) throws IOException {
        final Process up = new ProcessBuilder(Detached.command(Launcher.lockstep(
                        Stream.concat(Stream.of("up", OPTION), options.stream()).toList())))
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .start();
        final Thread onInterrupt =
                new Thread(() -> lines.accept("The start continues in the background. To stop it: lockstep down"));
        Runtime.getRuntime().addShutdownHook(onInterrupt);
        try (BufferedReader output = up.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith(RESULT)) {
                    final boolean isStarted = line.equals(result(true));
                    lines.accept((isStarted
                                    ? "Running in the background."
                                    : "The start is incomplete, and up keeps running in the background.")
                            + " Next: lockstep status, lockstep logs -f, lockstep down");
                    return isStarted ? 0 : 1;
                }
                lines.accept(line);
            }
            return Math.max(1, up.onExit().join().exitValue());
        } finally {
            CloseHelper.quietClose(() -> Runtime.getRuntime().removeShutdownHook(onInterrupt));
        }
    }
}
