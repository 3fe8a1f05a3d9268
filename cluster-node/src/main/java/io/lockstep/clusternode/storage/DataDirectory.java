package io.lockstep.clusternode.storage;

import io.aeron.cluster.RecordingLog;
import io.lockstep.clusternode.aeron.DamagedDataException;
import io.lockstep.clusternode.aeron.ForcedLog;
import io.lockstep.clusternode.aeron.Recording;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A member's archive and Raft state, locked by one process at a time. The lock is released when the process exits. */
public final class DataDirectory implements AutoCloseable {
    /** An archive tool holds the lock for a moment, to see whether a member runs. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);

    private final Path path;
    private final LockedFile lock;
    private final ForcedLog forcedLog;

    public DataDirectory(Path path) throws IOException {
        this.path = path.toAbsolutePath().normalize();
        if (Files.isSymbolicLink(this.path) && Files.notExists(this.path)) { // made here, it might vanish under a disk
            throw new IOException(this.path + " is a link to " + Files.readSymbolicLink(this.path)
                    + ", which does not exist: mount its disk, or create that directory on a new disk");
        }
        Files.createDirectories(this.path);
        forcedLog = new ForcedLog(this.path);
        lock = new LockedFile(
                this.path.resolve("lock"),
                PATIENCE_NS,
                "another process uses " + this.path
                        + " (a member, or lockstep replace): stop it, or set another data-dir");
    }

    /** @throws IOException if a replacement or a backup has written only a part */
    public void checkFinished() throws IOException {
        if (DataSwap.wasInterrupted(path)) {
            throw new DamagedDataException(
                    "the replacement of " + path + " was interrupted: run lockstep replace again");
        }
        mustBeFinished(path);
    }

    /** @throws IOException if the log was deleted without its metadata, or only a part of the directory was replaced */
    public void checkWhole() throws IOException {
        checkFinished();
        final File state = new File(cluster(), "recording.log");
        final String[] recordings = archive().list((directory, name) -> name.endsWith(".rec"));
        if (state.length() > 0 && (recordings == null || recordings.length == 0)) {
            throw new IOException(
                    "the log in " + archive() + " is missing, but " + cluster()
                            + " is still there. Do not move or delete anything: lockstep replace gives it a copy of another member's data, if that is safe (ops/runbooks/damaged-log.md)");
        }
    }

    /** This file is in a backup from its beginning until a member could start from it. */
    public static Path unfinished(Path directory) {
        return directory.resolve("backup-unfinished");
    }

    /** @throws IOException where it is such a backup */
    public static void mustBeFinished(Path directory) throws IOException {
        if (Files.exists(unfinished(directory))) {
            throw new IOException(directory
                    + " is an incomplete backup: keep lockstep backup --follow running until it has caught up");
        }
    }

    public Path path() {
        return path;
    }

    /** The recording that holds the log; null where the member begins. */
    public @Nullable Recording log() throws IOException {
        if (!new File(cluster(), RecordingLog.RECORDING_LOG_FILE_NAME).exists()) {
            return null;
        }
        try (RecordingLog raft = new RecordingLog(cluster(), false)) {
            return Recording.all(archive()).get(raft.findLastTermRecordingId());
        }
    }

    public File archive() {
        return path.resolve("archive").toFile();
    }

    public ForcedLog forcedLog() {
        return forcedLog;
    }

    public File cluster() {
        return path.resolve("cluster").toFile();
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
