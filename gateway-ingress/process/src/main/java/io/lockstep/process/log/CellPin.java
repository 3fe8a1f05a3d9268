package io.lockstep.process.log;

import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Binds a process to one cell: the configured one, else the one stored in its data directory, else the first one it connects to. */
public final class CellPin {
    private static final Logger LOG = LoggerFactory.getLogger(CellPin.class);
    public static final String FILE_NAME = "cell-identity";

    private final @Nullable Path file;
    private final boolean isConfigured;
    private long identity;
    private boolean isStored;

    private CellPin(long configured, @Nullable Path file) {
        this.file = file;
        identity = configured;
        isConfigured = configured != CellIdentity.NONE;
    }

    /** For a process without a data directory; it is bound until it exits. */
    public static CellPin inMemory(long configured) {
        return new CellPin(configured, null);
    }

    /** @throws IOException if the stored identity is unreadable, or differs from the configured one */
    public static CellPin storedIn(Path dataDir, long configured) throws IOException {
        final Path file = dataDir.resolve(FILE_NAME);
        final CellPin pin = new CellPin(configured, file);
        if (Files.exists(file)) {
            try {
                pin.isStored = true;
                pin.check(CellIdentity.parse(Files.readString(file, StandardCharsets.ISO_8859_1)));
            } catch (IllegalArgumentException e) {
                throw new IOException(file + " is damaged: " + e.getMessage(), e);
            } catch (DifferentCellException e) {
                throw new IOException(file + " names another cell than the setting cell-identity: check data-dir", e);
            }
        }
        return pin;
    }

    public synchronized long identity() {
        return identity;
    }

    /**
     * Accepts a cell's identity, and stores it on first use.
     *
     * @throws DifferentCellException if the process is bound to another cell
     */
    public synchronized void check(long found) {
        if (identity != CellIdentity.NONE && found != identity) {
            throw new DifferentCellException("found another cell ("
                    + (found == CellIdentity.NONE ? "without an identity" : CellIdentity.format(found)) + ") than "
                    + CellIdentity.format(identity) + ", which this process belongs to. Check the setting members, and"
                    + " that the members have their data directories. If two cells have the same ports, lockstep doctor names the remedy."
                    + " To switch to the other cell, " + remedy());
        }
        identity = found;
        if (file != null && !isStored && found != CellIdentity.NONE) {
            store(file);
        }
    }

    private String remedy() {
        if (isConfigured) {
            return "change the setting cell-identity";
        }
        return file == null
                ? "restart this process"
                : "start this process with a new data-dir instead of " + file.getParent();
    }

    private void store(Path target) {
        try {
            DurableFiles.replace(target, (CellIdentity.format(identity) + "\n").getBytes(StandardCharsets.UTF_8));
            isStored = true;
        } catch (IOException e) { // a full disk must not stop trading; the next check tries again
            LOG.warn("cannot store the cell's identity in {}: {}", target, e.toString());
        }
    }
}
