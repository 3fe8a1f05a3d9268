package io.lockstep.cell.deploy.up;

import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/** The output of {@code up} for one cell. A pipe gets everything, and a person a {@link QuietView}. Its own lines also go to a log file. */
final class UpOutput {
    static final String NAME = "up";

    private static final long MAX_LOG_LENGTH = 4 << 20;

    private final Path log;
    private final boolean isQuiet;
    private final QuietView view;
    private final Consumer<String> out;

    UpOutput(Deployment cell, boolean isQuiet, Consumer<String> out) {
        this.isQuiet = isQuiet;
        this.out = out;
        log = logFile(cell, NAME);
        view = new QuietView(cell.all(ProcessKind.EDGE).stream().anyMatch(DeployedProcess::isLocal), out);
    }

    static Path logFile(Deployment cell, String name) {
        return cell.dataDir().resolve("logs").resolve(name + ".log");
    }

    boolean isQuiet() {
        return isQuiet;
    }

    /** A line of a process's own log. */
    void echo(String process, String line) {
        if (isQuiet) {
            view.accept(process, line);
        } else {
            out.accept(LogLine.prefixed(process, line));
        }
    }

    /** A start or exit of a process. */
    void event(String process, String line) {
        record(process + " " + line);
        echo(process, line);
    }

    void print(String line) {
        record(line);
        out.accept(line);
    }

    /** Only for a person. */
    void progress(String line) {
        if (isQuiet) {
            out.accept(line);
        }
    }

    /** Only for a pipe and the log. */
    void detail(String line) {
        record(line);
        if (!isQuiet) {
            out.accept(line);
        }
    }

    synchronized void record(String line) {
        try {
            if (log.toFile().length() > MAX_LOG_LENGTH) {
                Files.move(log, Path.of(log + ".1"), StandardCopyOption.REPLACE_EXISTING);
            }
            Files.writeString(log, LogLine.stamped(line) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException _) {
            // a full disk must not stop the supervisor, and the processes report it
        }
    }
}
