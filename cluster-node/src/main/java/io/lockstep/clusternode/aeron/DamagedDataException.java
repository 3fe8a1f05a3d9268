package io.lockstep.clusternode.aeron;

import java.io.IOException;
import java.nio.file.Path;

/** A file of a member has lost data that was fsynced. */
public final class DamagedDataException extends IOException {
    private static final long serialVersionUID = 1;

    /** @param finding a sentence that names the file */
    public DamagedDataException(String finding) {
        super(finding + ". See ops/runbooks/damaged-log.md");
    }

    public DamagedDataException(Path file, Exception cause) {
        this(file + " is damaged or missing (" + cause + ")");
        initCause(cause);
    }
}
