package io.lockstep.clusternode.backup;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.peers.Incarnations;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.clusternode.storage.DataSwap;
import io.lockstep.clusternode.storage.EntryMarker;
import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.segment.SegmentNames;
import io.lockstep.process.log.AppliedCopy;
import io.lockstep.process.log.UsersCopy;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * A file copy of a member's directory, from which any member of the same cell can start. The member may keep running: metadata
 * is copied before the log, so everything that it refers to is present. The log's tail may be torn, as after a power failure,
 * and is repaired at start-up.
 */
public final class MemberCopy {
    private static final int TRIES = 5;

    private MemberCopy() {}

    /**
     * Makes one.
     *
     * @param to must not exist; it appears when it is complete
     * @throws IOException with what to do; nothing is left then
     */
    public static void make(Path from, Path to) throws IOException {
        make(from, to, directory -> directory.toFile().getUsableSpace());
    }

    /** @param free bytes on the disk of a directory */
    static void make(Path from, Path to, ToLongFunction<Path> free) throws IOException {
        if (Files.exists(to)) {
            throw new IOException(to + " already exists: move it away, or choose another directory");
        }
        DataDirectory.mustBeFinished(from);
        if (!Files.isRegularFile(from.resolve("cluster").resolve(RecordingLog.RECORDING_LOG_FILE_NAME))) {
            throw new IOException(
                    "no member's data in " + from + ": name a directory such as data/node-0 or data/live/node-0");
        }
        final Path target = to.toAbsolutePath();
        final Path parent = Objects.requireNonNull(target.getParent());
        Files.createDirectories(parent);
        for (int i = 0; i < TRIES; i++) {
            final Path next = Files.createTempDirectory(parent, "copy-of-member-");
            try {
                if (isCopied(from, next, free.applyAsLong(next))) {
                    new LogEndMarkers(next).markAsBackup();
                    force(next);
                    DurableFiles.move(next, target);
                    return;
                }
            } finally {
                IoUtil.delete(next.toFile(), true);
            }
        }
        throw new IOException("files of " + from + " were deleted during the copy: retry");
    }

    /** @return false where the member removed something meanwhile */
    private static boolean isCopied(Path from, Path to, long free) throws IOException {
        try {
            copy(from.resolve("cluster"), to.resolve("cluster"));
            final Set<Long> needed = new HashSet<>();
            final long logId;
            try (RecordingLog raft = new RecordingLog(to.resolve("cluster").toFile(), false)) {
                logId = raft.findLastTermRecordingId();
                needed.add(logId);
                add(raft.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID), needed);
                add(raft.getLatestSnapshot(0), needed);
            }
            final File archive = from.resolve("archive").toFile();
            final long begin = begin(Recording.all(archive), logId);
            Files.createDirectories(to.resolve("archive"));
            Files.copy(from.resolve("archive/archive.catalog"), to.resolve("archive/archive.catalog"));
            final List<Path> segments = Recording.all(archive).values().stream()
                    .filter(recording -> needed.contains(recording.id()))
                    .flatMap(recording -> recording.segments().values().stream())
                    .toList();
            mustHaveRoom(segments, to, free);
            for (Path segment : segments) {
                Files.copy(segment, to.resolve("archive").resolve(segment.getFileName()));
            }
            final String partialMark = "archive/" + SegmentNames.BEGIN;
            if (Files.exists(from.resolve(partialMark))) {
                Files.copy(from.resolve(partialMark), to.resolve(partialMark));
            }
            copyOthers(from, to);
            return begin(Recording.all(archive), logId) == begin;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Members that run may be on the same disk, and stop trading when it is full: a copy that fails must not come to that. */
    private static void mustHaveRoom(List<Path> segments, Path to, long free) throws IOException {
        long bytes = 0;
        for (Path segment : segments) {
            bytes += Files.size(segment);
        }
        if (bytes > free) {
            throw new IOException("the copy needs " + (bytes >> 20) + " MB, and " + to.getParent() + " has only "
                    + (free >> 20) + " MB free");
        }
    }

    private static long begin(NavigableMap<Long, Recording> recordings, long logId) {
        final Recording log = recordings.get(logId);
        return log == null ? -1 : log.segments().firstKey();
    }

    private static void add(RecordingLog.@Nullable Entry snapshot, Set<Long> needed) {
        if (snapshot != null) {
            needed.add(snapshot.recordingId);
        }
    }

    /** Strategies, and what the member has noted; not what it has forced to its own disk. */
    private static void copyOthers(Path from, Path to) throws IOException {
        for (Path file : DataSwap.content(from)) {
            final String name = String.valueOf(file.getFileName());
            if (!Set.of(
                            "archive",
                            "cluster",
                            "forced",
                            EntryMarker.FILE_NAME,
                            UsersCopy.FILE_NAME,
                            AppliedCopy.FILE_NAME,
                            Incarnations.FILE_NAME)
                    .contains(name)) {
                copy(file, to.resolve(name));
            }
        }
    }

    /** A copy that was said to be made is there after a power cut. */
    private static void force(Path copy) throws IOException {
        try (Stream<Path> all = Files.walk(copy)) {
            for (Path file : all.toList()) {
                DurableFiles.force(file);
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        final List<Path> files;
        try (Stream<Path> all = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
            files = all.sorted(Comparator.naturalOrder()).toList();
        }
        for (Path file : files) {
            final Path copy = to.resolve(from.relativize(file).toString());
            if (Files.isDirectory(file)) {
                Files.createDirectories(copy);
            } else {
                Files.createDirectories(Objects.requireNonNull(copy.getParent()));
                Files.copy(file, copy);
            }
        }
    }
}
