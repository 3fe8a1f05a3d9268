package io.lockstep.archivetools.history;

import io.lockstep.archivetools.history.Waypoints.Waypoint;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.archivetools.log.SegmentFiles.Segment;
import io.lockstep.codecs.segment.SegmentFile;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A disk cache with one file for each span of a log. A file is used only if it is intact and was written by the same build for the same
 * log.
 */
public final class ReplayIndex {
    /** The system property that overrides the directory. */
    public static final String DIRECTORY_PROPERTY = "lockstep.index";

    private static final long SPACING = 8L << 20;
    private static final long MAX_BYTES = 256L << 20;

    /** A span is this many times as long as the state before it, so that the index stays small for a large cell. */
    private static final int LOG_BYTES_PER_STATE_BYTE = 32;

    private static final int MAX_STRETCH = 4;

    /** Eviction lists the whole directory, so it runs only after this fraction of the size limit was written. */
    private static final int EVICTIONS_PER_TURNOVER = 64;

    private static final String SUFFIX = ".replay-index";
    private static final Pattern POSITION = Pattern.compile("[0-9]{1,18}");
    private static final int HEADER_LENGTH = 5 * Long.BYTES + 2 * Integer.BYTES;

    /** The log's bytes before a state contain nanosecond timestamps, so they identify the history that led to it. */
    private static final int SAMPLE_LENGTH = 4_096;

    /**
     * A part of the log.
     *
     * @param end the engine's state after it
     * @param orderIds of all orders that it mentions, sorted
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Span(long from, Waypoint end, long[] orderIds) {
        boolean mentions(long orderId) {
            return Arrays.binarySearch(orderIds, orderId) >= 0;
        }
    }

    private final Path directory;
    private final long spacing;
    private final long maxBytes;
    private final Function<LongConsumer, Watcher> mentions;

    /** Read once, because an upgrade may replace the jars while this process runs. */
    private final String build = describeBuild();

    private long bytesUntilEviction;

    /**
     * @param spacing bytes of log in the shortest span
     * @param mentions creates a watcher that reports the id of every order that an entry concerns
     */
    public ReplayIndex(Path directory, long spacing, long maxBytes, Function<LongConsumer, Watcher> mentions) {
        this.directory = directory;
        this.spacing = spacing;
        this.maxBytes = maxBytes;
        this.mentions = mentions;
    }

    /** The index in the user's cache directory, where verification, backups and retention never see it. */
    public static ReplayIndex ofUser(Function<LongConsumer, Watcher> mentions) {
        return new ReplayIndex(userDirectory(), SPACING, MAX_BYTES, mentions);
    }

    public static Path userDirectory() {
        final String xdg = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        final Path cache = xdg.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(xdg);
        final String standard = cache.resolve("lockstep").resolve("index").toString();
        return Path.of(System.getProperty(DIRECTORY_PROPERTY, standard));
    }

    public Path directory() {
        return directory;
    }

    /** @param start the state at which the span begins; null at a snapshot */
    long spanLength(@Nullable Waypoint start) {
        final long stateBytes = start == null ? 0 : start.engine().length();
        return Math.clamp(LOG_BYTES_PER_STATE_BYTE * stateBytes, spacing, MAX_STRETCH * spacing);
    }

    Watcher mentionWatcher(LongConsumer orderIds) {
        return mentions.apply(orderIds);
    }

    /**
     * A log as the index identifies it.
     *
     * @param prefix of its files' names
     */
    record Key(Waypoints.Log log, String prefix, List<Segment> segments) {}

    /** Includes the jars, because {@code archive bisect} compares the states that two builds compute. */
    Key key(Waypoints.Log log) throws IOException {
        final String text = log.archive().normalize() + ":" + log.beginning().hashCode() + ":" + build;
        final CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        final long hash = checksum.getValue() << Integer.SIZE | Integer.toUnsignedLong(text.hashCode());
        return new Key(log, Long.toHexString(hash) + "-", SegmentFiles.find(log.archive()));
    }

    /** The positions at which stored spans begin. The files are not validated yet. */
    NavigableSet<Long> starts(Key key) {
        final String prefix = key.prefix();
        return files().map(File::getName)
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length(), name.length() - SUFFIX.length()))
                .filter(POSITION.asMatchPredicate())
                .map(Long::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns null if no valid span begins at the position. */
    @Nullable
    Span read(Key key, long from) {
        final String name = key.prefix() + from + SUFFIX;
        try {
            final Path file = directory.resolve(name);
            if (Files.size(file) < HEADER_LENGTH || Files.size(file) > maxBytes) {
                return null;
            }
            final ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file));
            final long checksum = in.getLong();
            final long position = in.getLong();
            if (position <= from || checksum != checksum(key, name, position, in.array())) {
                return null;
            }
            final long timeNs = in.getLong();
            final long termId = in.getLong();
            final int leader = in.getInt();
            final long nextOrderId = in.getLong();
            final long[] orderIds = new long[in.getInt()];
            Arrays.setAll(orderIds, _ -> in.getLong());
            final Replay.Saved engine = Replay.Saved.decode(in);
            return new Span(
                    from, new Waypoint(key.log(), position, timeNs, termId, leader, nextOrderId, engine), orderIds);
        } catch (IOException _) {
            return null;
        }
    }

    /** Stores a span, and evicts the oldest files. */
    void write(Key key, Span span) throws IOException {
        final Waypoint state = span.end();
        final String name = key.prefix() + span.from() + SUFFIX;
        final byte[] engine = state.engine().encode();
        final ByteBuffer out = ByteBuffer.allocate(HEADER_LENGTH + span.orderIds().length * Long.BYTES + engine.length)
                .putLong(0)
                .putLong(state.position())
                .putLong(state.timeNs())
                .putLong(state.termId())
                .putInt(state.leader())
                .putLong(state.nextOrderId())
                .putInt(span.orderIds().length);
        Arrays.stream(span.orderIds()).forEach(out::putLong);
        out.put(engine).putLong(0, checksum(key, name, state.position(), out.array()));
        final Path next = Files.createTempFile(Files.createDirectories(directory), "new-", SUFFIX);
        Files.move(Files.write(next, out.array()), directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        bytesUntilEviction -= out.capacity();
        if (bytesUntilEviction < 0) {
            bytesUntilEviction = maxBytes / EVICTIONS_PER_TURNOVER;
            evict();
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

    private static String describeBuild() {
        final StringBuilder jars = new StringBuilder();
        for (final String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            final File jar = new File(entry);
            jars.append(entry).append(jar.length()).append(':').append(jar.lastModified());
        }
        return jars.toString();
    }

    /** Covers the file's name, its content after the checksum, and the log just before the position. */
    private static long checksum(Key key, String name, long position, byte[] content) throws IOException {
        final Segment segment = key.segments().reversed().stream()
                .filter(each -> each.position() < position)
                .findFirst()
                .orElseThrow(() -> new IOException("the log begins after position " + position));
        final long offset = position - segment.position();
        final int length = (int) Math.min(offset, SAMPLE_LENGTH);
        final CRC32C checksum = new CRC32C();
        checksum.update(name.getBytes(StandardCharsets.UTF_8));
        checksum.update(SegmentFile.read(segment.file(), offset - length, length));
        checksum.update(content, Long.BYTES, content.length - Long.BYTES);
        return checksum.getValue();
    }
}
