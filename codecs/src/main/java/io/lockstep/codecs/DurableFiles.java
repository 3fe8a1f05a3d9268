package io.lockstep.codecs;

import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;

/**
 * File changes that survive a power failure once the call has returned. Calls for one file must not overlap.
 *
 * <p>A failed fsync throws {@link SyncFailedException}. Do not retry it: Linux may have discarded the writes, and reports that only once.
 */
public final class DurableFiles {
    private DurableFiles() {}

    /** Leaves either the old or the new content. Creates missing directories. */
    public static void replace(Path file, byte[] content, FileAttribute<?>... attributes) throws IOException {
        final Path next = file.resolveSibling(file.getFileName() + ".new");
        createDirectories(parent(file));
        Files.deleteIfExists(next);
        move(Files.write(Files.createFile(next, attributes), content), file);
    }

    /** Like {@link #replace}, and only the owner can read the file. */
    public static void replacePrivate(Path file, byte[] content) throws IOException {
        replace(file, content, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    /** Atomically gives a completely written file its final name. */
    public static void move(Path written, Path target) throws IOException {
        force(written);
        Files.move(written, target, StandardCopyOption.ATOMIC_MOVE);
        force(parent(target));
    }

    /** Creates the file if it is missing. */
    public static void append(Path file, byte[] content) throws IOException {
        forceCreated(Files.write(file, content, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
    }

    public static Path createDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            createDirectories(parent(directory));
            forceCreated(Files.createDirectories(directory));
        }
        return directory;
    }

    /** Fsyncs a new file and its directory entry. */
    public static void forceCreated(Path file) throws IOException {
        force(file);
        force(parent(file));
    }

    /** Fsyncs the content of a file, or the entries of a directory. */
    public static void force(Path path) throws IOException {
        sync(path, true);
    }

    /** Like {@link #force}, without timestamps (fdatasync). */
    public static void forceData(Path file) throws IOException {
        sync(file, false);
    }

    private static void sync(Path path, boolean withMetadata) throws IOException {
        final FileChannel channel = FileChannel.open(path);
        try (channel) {
            channel.force(withMetadata);
        } catch (ClosedChannelException e) {
            throw e; // an interrupt, not a fault of the disk
        } catch (IOException e) {
            throw (IOException) new SyncFailedException("cannot fsync " + path + ": " + e.getMessage()).initCause(e);
        }
    }

    private static Path parent(Path path) {
        return Objects.requireNonNull(path.toAbsolutePath().getParent());
    }
}
