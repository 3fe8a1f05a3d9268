package io.lockstep.clusternode.aeron;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Up to where a member's log is on its disk whatever happens: the file {@code forced} in its directory says so, as recording and
 * position. With {@code durability = replicated} the archive itself never waits for the disk. So each segment is forced here when it
 * is full, and after a power cut only what came later may be there in parts.
 */
public final class ForcedLog {
    private static final Pattern TEXT = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18})\\s*");

    private final Path file;

    /** @param dataDir the member's */
    public ForcedLog(Path dataDir) {
        file = dataDir.resolve("forced");
    }

    /** Of a recording; -1 where nothing is known of it. */
    public long position(long recordingId) throws IOException {
        try {
            final Matcher text = TEXT.matcher(Files.readString(file));
            return text.matches() && Long.parseLong(text.group(1)) == recordingId ? Long.parseLong(text.group(2)) : -1;
        } catch (NoSuchFileException e) {
            return -1;
        }
    }

    /** Forces the segments that are full and were not forced yet. */
    public void force(Recording log) throws IOException {
        final long growing = log.segments().lastKey();
        final long forced = position(log.id());
        if (forced >= growing) {
            return;
        }
        for (Map.Entry<Long, Path> full :
                log.segments().headMap(growing, false).tailMap(forced, true).entrySet()) {
            force(full.getValue());
        }
        write(file, log.id() + " " + growing);
    }

    /** A line that is there as a whole, or the one that was there before, also with a full disk. */
    public static void write(Path file, String line) throws IOException {
        final Path next = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(next, line + "\n");
        force(next);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** What was written to a file, or which files a directory has, is on the disk when this returns. */
    public static void force(Path written) throws IOException {
        try (FileChannel channel = FileChannel.open(written, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
