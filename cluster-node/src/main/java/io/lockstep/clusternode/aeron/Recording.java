package io.lockstep.clusternode.aeron;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of an archive's recordings as it is on the disk: files that are called {@code <recording>-<position>.rec}.
 *
 * @param segments by the position of their first byte; at least one
 */
public record Recording(long id, NavigableMap<Long, Path> segments) {
    private static final Pattern NAME = Pattern.compile("([0-9]{1,18})-([0-9]{1,18})\\.rec");

    /** All that are there, by number. */
    public static NavigableMap<Long, Recording> all(File archive) throws IOException {
        final TreeMap<Long, Recording> recordings = new TreeMap<>();
        if (!archive.isDirectory()) {
            return recordings;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(archive.toPath(), "*.rec")) {
            for (Path file : files) {
                final Matcher name = NAME.matcher(file.getFileName().toString());
                if (name.matches()) {
                    recordings
                            .computeIfAbsent(Long.parseLong(name.group(1)), id -> new Recording(id, new TreeMap<>()))
                            .segments
                            .put(Long.parseLong(name.group(2)), file);
                }
            }
        }
        return recordings;
    }

    static Path segment(File archive, long recordingId, long startPosition) {
        return archive.toPath().resolve(recordingId + "-" + startPosition + ".rec");
    }

    /** The same without all files before the last one. */
    public Recording fromLastFile() {
        return new Recording(id, segments.tailMap(segments.lastKey(), true));
    }

    /** Where the last but so many segments begin, or the first where there are fewer. */
    public long lastBut(int segmentsBehind) {
        return segments.descendingKeySet().stream()
                .skip(segmentsBehind)
                .findFirst()
                .orElseGet(segments::firstKey);
    }
}
