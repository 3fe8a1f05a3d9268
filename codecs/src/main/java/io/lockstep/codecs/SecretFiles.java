package io.lockstep.codecs;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Set;

/** Permissions of files that hold secrets. Group access is allowed, because Kubernetes grants it to a pod's {@code fsGroup}. */
public final class SecretFiles {
    private static final Set<PosixFilePermission> WORLD = PosixFilePermissions.fromString("------rwx");

    private SecretFiles() {}

    private static boolean isPosix() {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
    }

    /**
     * Follows symbolic links.
     *
     * @param mode the mode to recommend in the error, such as {@code 600}
     * @throws IOException if every user can access the file
     */
    public static void requirePrivate(Path file, String mode) throws IOException {
        if (isPosix() && !Collections.disjoint(WORLD, Files.getPosixFilePermissions(file))) {
            throw new IOException(file + " holds a secret, but every user can access it: chmod " + mode + " " + file
                    + " (on Kubernetes, mount it with defaultMode: 0440)");
        }
    }

    /** Creates an empty file that only its owner can access, replacing any existing one. */
    static void createPrivate(Path file) throws IOException {
        Files.deleteIfExists(file);
        Files.createFile(file);
        if (isPosix()) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
    }
}
