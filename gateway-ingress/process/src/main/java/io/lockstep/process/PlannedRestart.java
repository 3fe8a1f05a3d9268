package io.lockstep.process;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A marker in a gateway's data directory: its next shutdown is a restart, and keeps its orders open. The marker is an empty directory,
 * which root can create there without following a link. It expires, so that a restart that failed cannot affect a later stop.
 */
public record PlannedRestart(Path dataDir) {
    private static final Duration VALIDITY = Duration.ofMinutes(2);

    public Path marker() {
        return dataDir.resolve("restarting");
    }

    /** Removes the marker, and returns whether it was valid. */
    public boolean consume() {
        final File marker = marker().toFile();
        final long ageMs = System.currentTimeMillis() - marker.lastModified();
        return marker.delete() && ageMs < VALIDITY.toMillis();
    }
}
