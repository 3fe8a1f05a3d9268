package io.lockstep.services;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary directory that is deleted with its content when it is closed. */
public final class TempDirectory implements AutoCloseable {
    private final Path path;

    public TempDirectory(String name) throws IOException {
        path = Files.createTempDirectory("lockstep-" + name + "-");
    }

    public Path path() {
        return path;
    }

    public Path resolve(String name) {
        return path.resolve(name);
    }

    @Override
    public void close() {
        delete(path.toFile());
    }

    private static void delete(File file) {
        final File[] children = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
        for (final File child : children == null ? new File[0] : children) {
            delete(child);
        }
        file.delete();
    }
}
