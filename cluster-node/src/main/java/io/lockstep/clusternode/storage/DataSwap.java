package io.lockstep.clusternode.storage;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.supervision.AnnouncedRestarts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * Swaps new data into a member's directory, and keeps the old. All moves stay inside the directory, which may be a mount
 * point, and the caller holds its lock. A member refuses to start after an interrupted swap.
 */
public final class DataSwap implements AutoCloseable {
    private static final String PREPARED = "replacement";
    private static final String UNDER_WAY = "replacing";
    private static final String KEPT = "replaced-";

    private final Path directory;

    public DataSwap(Path directory) {
        this.directory = directory;
        close(); // what one has left that was killed
    }

    /** Whether a directory has some of the old data and some of the new. */
    static boolean wasInterrupted(Path directory) {
        return Files.exists(directory.resolve(UNDER_WAY));
    }

    /** What a member's directory holds, without its lock, what belongs to an exchange, and what is the disk's. */
    public static List<Path> content(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> isData(String.valueOf(file.getFileName())))
                    .toList();
        }
    }

    private static boolean isData(String name) {
        return !Set.of("lock", "lost+found", PREPARED, UNDER_WAY).contains(name)
                && !name.startsWith(KEPT)
                && !name.startsWith(AnnouncedRestarts.MARKER_PREFIX);
    }

    /** Where the new data is to be made; it does not exist yet. */
    public Path next() {
        return directory.resolve(PREPARED).resolve("copy");
    }

    /** @return where the old data is, if there was any */
    public Optional<Path> carryOut() throws IOException {
        final Path mark = Files.writeString(directory.resolve(UNDER_WAY), "");
        DurableFiles.force(directory);
        final Optional<Path> kept = content(directory).isEmpty() ? Optional.empty() : Optional.of(placeToKeep());
        if (kept.isPresent()) {
            move(directory, kept.get());
        }
        move(next(), directory);
        Files.delete(mark);
        DurableFiles.force(directory);
        return kept;
    }

    /** The number of earlier replacements whose old data is still in a directory. */
    public static int keptIn(Path directory) {
        final String[] kept = directory.toFile().list((_, name) -> name.startsWith(KEPT));
        return kept == null ? 0 : kept.length;
    }

    private Path placeToKeep() throws IOException {
        int number = 1;
        while (Files.exists(directory.resolve(KEPT + number))) {
            number++;
        }
        return Files.createDirectory(directory.resolve(KEPT + number));
    }

    private static void move(Path from, Path to) throws IOException {
        for (Path file : content(from)) {
            Files.move(file, to.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
        }
        DurableFiles.force(to);
    }

    @Override
    public void close() {
        IoUtil.delete(directory.resolve(PREPARED).toFile(), true);
    }
}
