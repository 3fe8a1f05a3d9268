package io.lockstep.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * The cell that a process or a command belongs to.
 *
 * @param identity in hexadecimal; empty if the settings have none
 * @param file the absolute path of the deployment file; empty if it is unknown
 */
public record CellOrigin(String identity, String file) {
    public static final CellOrigin UNKNOWN = new CellOrigin("", "");

    /** False in doubt. A process of the same file is never foreign, because an edit or go-live can change the file's identity. */
    public boolean isForeignTo(CellOrigin other) {
        return !identity.isEmpty()
                && !other.identity.isEmpty()
                && !identity.equals(other.identity)
                && !hasFileOf(other);
    }

    public boolean hasFileOf(CellOrigin other) {
        try {
            return !file.isEmpty() && Files.isSameFile(Path.of(file), Path.of(other.file));
        } catch (IOException | InvalidPathException _) {
            return false;
        }
    }

    public String describe() {
        return file.isEmpty() ? "the cell " + identity : "the cell of " + file;
    }
}
