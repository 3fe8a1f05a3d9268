package io.lockstep.process.supervision;

import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** Records a process that a supervisor has started. The start time distinguishes it from a later process with the same pid. */
public record PidFile(Path path) {
    /** The JVM derives start times from the boot time, which moves when the clock is set. */
    private static final long START_TOLERANCE_MS = 5_000;

    public static PidFile of(Deployment deployment, DeployedProcess process) {
        return new PidFile(directory(deployment).resolve(deployment.serviceOf(process) + ".pid"));
    }

    public static Path directory(Deployment deployment) {
        return deployment.dataDir().resolve("run");
    }

    /** While this file exists, {@code up} does not start the process. */
    public Path stopMarker() {
        return path.resolveSibling(path.getFileName() + ".stopped");
    }

    public void write(ProcessHandle process) throws IOException {
        Files.writeString(path, process.pid() + " " + startMs(process) + "\n");
    }

    /** Empty if the process has ended. */
    public Optional<ProcessHandle> running() throws IOException {
        final String text = Files.exists(path) ? Files.readString(path).strip() : "";
        if (!text.matches("[0-9]{1,18} [0-9]{1,18}")) {
            return Optional.empty();
        }
        final String[] words = text.split(" ", -1);
        return ProcessHandle.of(Long.parseLong(words[0]))
                .filter(process -> Math.abs(startMs(process) - Long.parseLong(words[1])) < START_TOLERANCE_MS);
    }

    private static long startMs(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }
}
