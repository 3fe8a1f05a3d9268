package io.lockstep.clusternode.aeron;

import io.lockstep.codecs.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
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
            DurableFiles.force(full.getValue());
        }
        write(file, log.id() + " " + growing);
    }

    /** A line that is there as a whole, or the one that was there before, also with a full disk. */
    public static void write(Path file, String line) throws IOException {
        DurableFiles.replace(file, (line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
