package io.lockstep.process;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.LoggerFactory;

/** Names a full disk when a service fails. The JVM reports a failed write to a mapped file only as an {@link InternalError}. */
public final class FullDisk {
    private static final int FAILED = 3;

    /** A start needs a few megabytes for catalogues, mark files and journals. */
    private static final long MIN_FREE = 16 << 20;

    private FullDisk() {}

    /**
     * Runs a service. It is not refused beforehand, because a gateway must be able to cancel orders on a full disk.
     *
     * @param directories those that it writes to; they need not exist
     * @return its exit code, or 3 if it failed on a full disk, so that it is restarted until there is space
     */
    public static int explaining(String command, Supplier<List<Path>> directories, IntSupplier service) {
        return explaining(() -> report(command, directories.get(), File::getUsableSpace), service);
    }

    static int explaining(Supplier<String> report, IntSupplier service) {
        try {
            final int code = service.getAsInt();
            return code != 0 && print(report.get()) ? FAILED : code;
        } catch (RuntimeException | InternalError e) {
            if (print(report.get())) {
                LoggerFactory.getLogger(FullDisk.class).debug("the failure on the full disk", e);
                return FAILED;
            }
            throw e;
        }
    }

    private static boolean print(String report) {
        System.err.print(report);
        return !report.isEmpty();
    }

    /** A line for each directory on a full disk. */
    static String report(String command, List<Path> directories, ToLongFunction<File> freeBytes) {
        final StringBuilder lines = new StringBuilder();
        for (final Path directory : directories) {
            File existing = directory.toFile().getAbsoluteFile();
            while (!existing.exists() && existing.getParentFile() != null) {
                existing = existing.getParentFile();
            }
            final long free = freeBytes.applyAsLong(existing);
            if (free < MIN_FREE && existing.canWrite()) {
                lines.append(
                        "%s: the disk of %s is full: %s KB are free. Enlarge it or delete other files, but none of the cell's%n"
                                .formatted(command, directory.toAbsolutePath(), free >> 10));
            }
        }
        return lines.toString();
    }
}
