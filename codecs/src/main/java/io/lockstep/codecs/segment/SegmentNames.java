package io.lockstep.codecs.segment;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Segments are named {@code RECORDING-POSITION.rec}, and {@code RECORDING-POSITION.recz} when they are compressed. */
public final class SegmentNames {
    /** A file in the archive of a log without its beginning. Readers start at its position, or at the first segment if that is later. */
    public static final String BEGIN = "begins-at";

    /** A directory beside the archive, with compressed snapshots. Their names have the log position in place of the recording. */
    public static final String OLD_SNAPSHOTS = "old-snapshots";

    private static final Pattern NAME = Pattern.compile("([0-9]{1,18})-([0-9]{1,18})\\.recz?");

    private SegmentNames() {}

    public static boolean isCompressed(Path file) {
        return file.toString().endsWith(".recz");
    }

    public static Path compressed(Path file) {
        return isCompressed(file) ? file : file.resolveSibling(file.getFileName() + "z");
    }

    public static Path plain(Path file) {
        return file.resolveSibling(String.valueOf(file.getFileName()).replace(".recz", ".rec"));
    }

    /** Lists segments by recording id and position. A plain file beside a compressed one is a temporary copy, and is left out. */
    public static NavigableMap<Long, NavigableMap<Long, Path>> list(Path directory) throws IOException {
        final NavigableMap<Long, NavigableMap<Long, Path>> recordings = new TreeMap<>();
        // Two passes, because a single one can miss both names of a segment that is compressed meanwhile.
        for (final String glob : List.of("*.rec", "*.recz")) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
                for (final Path file : files) {
                    final Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
                    if (name.matches()) {
                        recordings
                                .computeIfAbsent(Long.parseLong(name.group(1)), _ -> new TreeMap<>())
                                .put(Long.parseLong(name.group(2)), file);
                    }
                }
            }
        }
        return recordings;
    }
}
