package io.lockstep.process;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;

/** Replaces a small file so that a crash or power failure leaves either its old or its new content. */
public final class AtomicFile {
    private AtomicFile() {}

    /** Creates the directory if it is missing. Only the owner can read the file. Calls for one file must not overlap. */
    public static void write(Path file, byte[] content) throws IOException {
        final Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
        final Path next = file.resolveSibling(file.getFileName() + ".new");
        Files.createDirectories(directory);
        Files.deleteIfExists(next);
        Files.createFile(next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.write(next, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel channel = FileChannel.open(directory)) {
            channel.force(true);
        }
    }
}
