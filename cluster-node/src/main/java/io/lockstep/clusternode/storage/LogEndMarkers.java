package io.lockstep.clusternode.storage;

import io.lockstep.clusternode.aeron.ForcedLog;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.codecs.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Files in a member's directory, from which its next start learns whether the log may have lost its end. */
public final class LogEndMarkers {
    /** Exists while the log may have unsynced bytes, and holds the boot id of the kernel whose page cache has them. */
    public static final String UNSYNCED = "unsynced";

    /** Exists until the cell has halted for the loss, or this member has caught up with a leader. Holds the reason. */
    private static final String INCOMPLETE = "log-may-be-incomplete";

    private static final String RESTORED = "it was restored from a backup";

    /** An empty file, and a record of its creation time. A copy of the directory has another one. */
    private static final String ORIGINAL = "original";

    private static final String ORIGINAL_CREATED = "original-created";

    private final Path directory;

    public LogEndMarkers(Path directory) {
        this.directory = directory;
    }

    public void markAsBackup() throws IOException {
        write(INCOMPLETE, RESTORED);
        delete(UNSYNCED);
    }

    public boolean isBackup() throws IOException {
        return read(INCOMPLETE).equals(Optional.of(RESTORED));
    }

    /** To be called before entries that may have been acknowledged are cut off. */
    public void markAsCut(Path damaged) throws IOException {
        write(INCOMPLETE, "it was truncated at damage in " + damaged);
    }

    /** To be called before {@link #onStart}. A copy can be older than the log that the cell has acknowledged. */
    public void detectCopy() throws IOException {
        if (isCopy()) {
            write(INCOMPLETE, "its directory is a copy");
        }
        renewOriginal();
    }

    public boolean isCopy() throws IOException {
        final String created = originalCreated();
        return read(ORIGINAL_CREATED).filter(before -> !before.equals(created)).isPresent();
    }

    private String originalCreated() throws IOException {
        final Path original = directory.resolve(ORIGINAL);
        return Files.exists(original)
                ? Files.getAttribute(original, "creationTime").toString()
                : "";
    }

    /**
     * A file that is overwritten keeps its creation time, so only a new one reveals an earlier copy that is restored in place. The record is
     * deleted first, so that a crash in between does not look like a copy.
     */
    private void renewOriginal() throws IOException {
        delete(ORIGINAL_CREATED);
        delete(ORIGINAL);
        try {
            DurableFiles.forceCreated(Files.createFile(directory.resolve(ORIGINAL)));
            write(ORIGINAL_CREATED, originalCreated());
        } catch (IOException _) {
            delete(ORIGINAL_CREATED); // a restart must also work on a full disk
        }
    }

    /**
     * To be called before the member writes to its log.
     *
     * @param isFsyncing whether the member fsyncs every input before it acknowledges it
     * @return why the log may have lost its end; empty if it is complete
     */
    public Optional<String> onStart(String bootId, boolean isFsyncing) throws IOException {
        if (read(UNSYNCED)
                .filter(before -> bootId.isEmpty() || !before.equals(bootId))
                .isPresent()) {
            write(INCOMPLETE, "the machine was restarted before the log was fsynced");
        }
        if (isFsyncing) {
            delete(UNSYNCED);
        } else {
            write(UNSYNCED, bootId);
        }
        return read(INCOMPLETE);
    }

    /** To be called when the archive has stopped. */
    public void onStop(DataDirectory data) throws IOException {
        final Recording log = data.log();
        if (log != null) {
            data.forcedLog().forceAll(log, data.archive());
            DurableFiles.force(log.segments().lastEntry().getValue());
            DurableFiles.force(data.archive().toPath());
        }
        delete(UNSYNCED);
        if (read(ORIGINAL_CREATED).isPresent()) {
            renewOriginal();
        }
    }

    public void onComplete() throws IOException {
        delete(INCOMPLETE);
    }

    /** For a copy that will catch up with a running cell. */
    public void clear() throws IOException {
        delete(UNSYNCED);
        delete(INCOMPLETE);
        delete(ORIGINAL_CREATED);
    }

    /** For the copy of a stopped member, which is exactly as complete as its source. */
    public void copyFrom(Path source) throws IOException {
        clear();
        for (final String name : List.of(UNSYNCED, INCOMPLETE)) {
            final Optional<String> line = new LogEndMarkers(source).read(name);
            if (line.isPresent()) {
                write(name, line.get());
            }
        }
    }

    private Optional<String> read(String name) throws IOException {
        final Path file = directory.resolve(name);
        return Files.exists(file)
                ? Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip())
                : Optional.empty();
    }

    private void write(String name, String line) throws IOException {
        if (!read(name).equals(Optional.of(line))) { // a restart must also work on a full disk
            ForcedLog.write(directory.resolve(name), line);
        }
    }

    private void delete(String name) throws IOException {
        if (Files.deleteIfExists(directory.resolve(name))) {
            DurableFiles.force(directory);
        }
    }
}
