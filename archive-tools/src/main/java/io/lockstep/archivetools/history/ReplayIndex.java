package io.lockstep.archivetools.history;

import io.lockstep.archivetools.history.Waypoints.Waypoint;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.archivetools.log.SegmentFiles.Segment;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A disk cache of engine states between snapshots, one file for each state. A file is used only if it is intact and was written by the
 * same build for the same log. Files that cannot be read or written are skipped.
 */
public final class ReplayIndex {
    /** The system property that overrides the directory. */
    public static final String DIRECTORY_PROPERTY = "lockstep.index";

    private static final long SPACING = 32L << 20;
    private static final long MAX_BYTES = 256L << 20;
    private static final String SUFFIX = ".replay-index";
    private static final int HEADER_LENGTH = 5 * Long.BYTES + Integer.BYTES;

    /** The log's bytes before a state contain nanosecond timestamps, so they identify the history that led to it. */
    private static final int SAMPLE_LENGTH = 4_096;

    private final Path directory;
    private final long spacing;
    private final long maxBytes;

    /** @param spacing bytes of log between two states */
    ReplayIndex(Path directory, long spacing, long maxBytes) {
        this.directory = directory;
        this.spacing = spacing;
        this.maxBytes = maxBytes;
    }

    /** The index in the user's cache directory, where verification, backups and retention never see it. */
    public static ReplayIndex ofUser() {
        final String xdg = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        final Path cache = xdg.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(xdg);
        final String standard = cache.resolve("lockstep").resolve("index").toString();
        return new ReplayIndex(Path.of(System.getProperty(DIRECTORY_PROPERTY, standard)), SPACING, MAX_BYTES);
    }

    long spacing() {
        return spacing;
    }

    /** The latest valid state before a position, of those that were replayed from the position {@code base}. */
    @Nullable
    Waypoint latest(Waypoints.Log log, long base, long before) {
        final String prefix = prefix(log, base);
        final List<Long> positions = files().map(File::getName)
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length(), name.length() - SUFFIX.length()))
                .filter(digits -> digits.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .filter(position -> position > base && position < before)
                .sorted(Comparator.reverseOrder())
                .toList();
        for (final long position : positions) {
            final Waypoint found = read(log, prefix + position + SUFFIX, position);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private @Nullable Waypoint read(Waypoints.Log log, String name, long position) {
        try {
            final Path file = directory.resolve(name);
            if (Files.size(file) < HEADER_LENGTH || Files.size(file) > maxBytes) {
                return null;
            }
            final ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file));
            if (in.getLong() != checksum(log, name, position, in.array()) || in.getLong() != position) {
                return null;
            }
            return new Waypoint(
                    log, position, in.getLong(), in.getLong(), in.getInt(), in.getLong(), Replay.Saved.decode(in));
        } catch (IOException _) {
            return null;
        }
    }

    /** Stores a state that was replayed from the position {@code base}, and evicts the oldest files. */
    void write(long base, Waypoint state) {
        final String name = prefix(state.log(), base) + state.position() + SUFFIX;
        final byte[] engine = state.engine().encode();
        final ByteBuffer out = ByteBuffer.allocate(HEADER_LENGTH + engine.length)
                .putLong(0)
                .putLong(state.position())
                .putLong(state.timeNs())
                .putLong(state.termId())
                .putInt(state.leader())
                .putLong(state.nextOrderId())
                .put(engine);
        try {
            out.putLong(0, checksum(state.log(), name, state.position(), out.array()));
            final Path next = Files.createTempFile(Files.createDirectories(directory), "new-", SUFFIX);
            Files.move(Files.write(next, out.array()), directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            evict();
        } catch (IOException _) {
            // A read-only or full disk only makes the next query slower.
        }
    }

    private void evict() throws IOException {
        record Stored(Path file, long length, long modifiedMs) {}
        final List<Stored> newestFirst = files().map(
                        file -> new Stored(file.toPath(), file.length(), file.lastModified()))
                .sorted(Comparator.comparingLong(Stored::modifiedMs).reversed())
                .toList();
        long total = 0;
        for (final Stored each : newestFirst) {
            total += each.length();
            if (total > maxBytes) {
                Files.deleteIfExists(each.file());
            }
        }
    }

    private Stream<File> files() {
        final File[] files = directory.toFile().listFiles((_, name) -> name.endsWith(SUFFIX));
        return files == null ? Stream.empty() : Stream.of(files);
    }

    /** Includes the jars, because {@code archive bisect} compares the states that two builds compute. */
    private static String prefix(Waypoints.Log log, long base) {
        final StringBuilder key =
                new StringBuilder().append(log.archive()).append(log.beginning().hashCode());
        for (final String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            final File jar = new File(entry);
            key.append(entry).append(jar.length()).append(':').append(jar.lastModified());
        }
        return UUID.nameUUIDFromBytes(key.toString().getBytes(StandardCharsets.UTF_8)) + "-" + base + "-";
    }

    /** Covers the file's name, its content after the checksum, and the log just before the position. */
    private static long checksum(Waypoints.Log log, String name, long position, byte[] content) throws IOException {
        final Segment segment = SegmentFiles.find(log.archive()).reversed().stream()
                .filter(each -> each.position() < position)
                .findFirst()
                .orElseThrow(() -> new IOException("the log begins after position " + position));
        final long offset = position - segment.position();
        final ByteBuffer sample = ByteBuffer.allocate((int) Math.min(offset, SAMPLE_LENGTH));
        try (FileChannel file = FileChannel.open(segment.file())) {
            file.read(sample, offset - sample.capacity());
        }
        final CRC32C checksum = new CRC32C();
        checksum.update(name.getBytes(StandardCharsets.UTF_8));
        checksum.update(sample.flip());
        checksum.update(content, Long.BYTES, content.length - Long.BYTES);
        return checksum.getValue();
    }
}
