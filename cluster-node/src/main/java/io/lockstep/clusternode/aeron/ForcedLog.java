package io.lockstep.clusternode.aeron;

import io.lockstep.codecs.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code forced}: the log's recording, and a position up to which it is fsynced. A power failure explains only damage after that
 * position. The record may lag, but must never be ahead of the log.
 */
public final class ForcedLog {
    private static final Pattern TEXT = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18})\\s*");

    /** A line of constant length is overwritten within one sector: atomically, and also on a full disk. */
    private static final int LINE_LENGTH = 40;

    private final Path file;

    /** @param dataDir the member's */
    public ForcedLog(Path dataDir) {
        file = dataDir.resolve("forced");
    }

    /** Both are -1 if the file is missing or unreadable. */
    public record Mark(long recordingId, long position) {}

    public synchronized Mark read() throws IOException {
        final Matcher text =
                TEXT.matcher(Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "");
        return text.matches()
                ? new Mark(Long.parseLong(text.group(1)), Long.parseLong(text.group(2)))
                : new Mark(-1, -1);
    }

    public Path file() {
        return file;
    }

    /** Of a recording; -1 where nothing is known of it. */
    public long position(long recordingId) throws IOException {
        final Mark mark = read();
        return mark.recordingId == recordingId ? mark.position : -1;
    }

    /** Fsyncs the log up to a position that the archive has written, and records that. */
    public void force(Recording log, long position) throws IOException {
        final long forced = position(log.id());
        if (forced >= position) {
            return;
        }
        final long first = Objects.requireNonNullElse(log.segments().floorKey(forced), 0L);
        for (final Map.Entry<Long, Path> segment :
                log.segments().subMap(first, position).entrySet()) {
            if (segment.getKey() >= forced) {
                DurableFiles.forceCreated(segment.getValue());
            } else {
                DurableFiles.forceData(segment.getValue());
            }
        }
        store(log.id(), position);
    }

    /** For a log whose archive has stopped. Its uncommitted entries count too, because the member has acknowledged them. */
    public void forceAll(Recording log, File archive) throws IOException {
        force(log, Math.max(log.segments().lastKey(), new CatalogFile(archive).stopPosition(log.id())));
    }

    /** Must be called before a truncated log grows again. */
    public synchronized void onTruncation(long position) throws IOException {
        final Mark mark = read();
        if (mark.position > position) {
            store(mark.recordingId, position);
        }
    }

    private synchronized void store(long recordingId, long position) throws IOException {
        final String text = recordingId + " " + position;
        final String line = text + " ".repeat(LINE_LENGTH - 1 - text.length());
        if (file.toFile().length() == LINE_LENGTH) {
            Files.writeString(file, line + "\n", StandardOpenOption.WRITE);
            DurableFiles.forceData(file);
        } else {
            write(file, line);
        }
    }

    /** A line that is there as a whole, or the one that was there before, also with a full disk. */
    public static void write(Path file, String line) throws IOException {
        DurableFiles.replace(file, (line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
