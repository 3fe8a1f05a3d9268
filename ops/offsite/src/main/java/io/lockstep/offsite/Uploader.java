package io.lockstep.offsite;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.lockstep.clusternode.aeron.FrameScan;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.aeron.TornTail;
import io.lockstep.clusternode.maintenance.ColdStorage;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.clusternode.storage.DataSwap;
import io.lockstep.clusternode.storage.EntryMarker;
import io.lockstep.codecs.segment.SegmentNames;
import io.lockstep.process.log.CellPin;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/** Brings the bucket up to date with a backup's directory, which may be written meanwhile. The bucket keeps the whole log. */
final class Uploader {
    private static final String RAFT_LOG = "cluster/" + RecordingLog.RECORDING_LOG_FILE_NAME;

    /** These describe the backup's own disk, or are uploaded as recordings. */
    private static final Set<String> LOCAL_ONLY =
            Set.of("archive", "forced", "cold", "unsynced", EntryMarker.FILE_NAME);

    private final Bucket bucket;
    private final Path directory;
    private final ManifestHistory history;

    /** The chunks that are known to be in the bucket. It outlasts a failed upload, so that the next one resumes. */
    private final Set<String> stored = new HashSet<>();

    Uploader(Bucket bucket, Path directory) {
        this.bucket = bucket;
        this.directory = directory;
        history = new ManifestHistory(bucket);
    }

    Manifest upload() throws IOException {
        DataDirectory.mustBeFinished(directory);
        if (!Files.exists(directory.resolve(RAFT_LOG)) || !Files.exists(directory.resolve(CellPin.FILE_NAME))) {
            throw new IOException(directory + " is not the backup of a cell at behaviour level 6 or higher: start"
                    + " lockstep backup --follow --to " + directory + ", or change offsite.backup-dir");
        }
        final Manifest.Versioned previous = Manifest.read(bucket).orElse(null);
        final Path metadata = Files.createTempDirectory("lockstep-offsite");
        try {
            final Manifest manifest = capture(metadata, previous == null ? null : previous.manifest());
            manifest.write(bucket, previous == null ? null : previous.tag());
            stored.clear();
            history.add(manifest);
            return manifest;
        } finally {
            IoUtil.delete(metadata.toFile(), true);
        }
    }

    /** The Raft state and the catalog are copied first, so that the recordings have everything that they refer to. */
    private Manifest capture(Path metadata, @Nullable Manifest previous) throws IOException {
        final Instant now = Instant.now();
        Files.copy(directory.resolve(RAFT_LOG), metadata.resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
        final Path catalog =
                Files.copy(directory.resolve("archive/archive.catalog"), metadata.resolve("archive.catalog"));
        final Map<Long, Recording> recordings =
                Recording.all(directory.resolve("archive").toFile());
        final Recording log;
        final List<Path> snapshots = new ArrayList<>();
        long neededPosition;
        try (RecordingLog raft = new RecordingLog(metadata.toFile(), false)) {
            log = require(recordings, raft.findLastTermRecordingId());
            neededPosition = raft.findLastTerm().termBaseLogPosition;
            for (final int service : List.of(ConsensusModule.Configuration.SERVICE_ID, 0)) {
                final RecordingLog.Entry snapshot = raft.getLatestSnapshot(service);
                if (snapshot != null) {
                    neededPosition = Math.max(neededPosition, snapshot.logPosition);
                    snapshots.addAll(
                            require(recordings, snapshot.recordingId).segments().values());
                }
            }
        }
        final String identity =
                Files.readString(directory.resolve(CellPin.FILE_NAME)).strip();
        final long position = TornTail.wholeEnd(log.fromLastFile());
        // Aeron stores a new term or snapshot before the log that leads to it. No member can start from that state.
        if (position < neededPosition) {
            throw new IOException(directory + " has not caught up: its log ends at position " + position
                    + ", but its latest term or snapshot is at " + neededPosition + ". The bucket was not changed");
        }
        if (previous != null) {
            requireContinuation(previous, identity, position);
            stored.addAll(previous.chunks());
        }
        final FileUploader uploader = new FileUploader(new Chunks(bucket), stored);
        final NavigableMap<Long, Manifest.Entry> segments = uploadLog(uploader, log, position, previous);
        final Map<String, Manifest.Entry> files = uploadOthers(uploader);
        files.put(RAFT_LOG, uploader.uploadChanging(metadata.resolve(RecordingLog.RECORDING_LOG_FILE_NAME)));
        files.put("archive/archive.catalog", uploader.uploadChanging(catalog));

        for (final Path snapshot : snapshots) {
            final String name = "archive/" + snapshot.getFileName();
            files.put(
                    name,
                    uploader.uploadComplete(
                            snapshot,
                            previous == null ? null : previous.files().get(name),
                            file -> FrameScan.of(file).require(file, TornTail.writtenEnd(file))));
        }
        return new Manifest(
                Manifest.formatOf(segments),
                identity,
                now.toString(),
                position,
                log.id(),
                log.segments().firstKey(),
                segments,
                files);
    }

    private Recording require(Map<Long, Recording> recordings, long id) throws IOException {
        final Recording recording = recordings.get(id);
        if (recording == null) {
            throw new IOException(directory + " does not have the recording " + id + " yet");
        }
        return recording;
    }

    private void requireContinuation(Manifest previous, String identity, long position) throws IOException {
        if (!previous.cellIdentity().equals(identity)) {
            throw new IOException(bucket.url() + " holds the cell " + previous.cellIdentity() + ", but " + directory
                    + " is of the cell " + identity + ". Give each cell its own prefix in offsite.url");
        }
        if (position < previous.position()) {
            throw new IOException(bucket.url() + " has the log up to position " + previous.position() + ", but "
                    + directory + " only up to " + position
                    + ". If the cell was restored from an older backup, use a new prefix in offsite.url");
        }
    }

    private NavigableMap<Long, Manifest.Entry> uploadLog(
            FileUploader uploader, Recording log, long position, @Nullable Manifest previous) throws IOException {
        final NavigableMap<Long, Manifest.Entry> segments =
                new TreeMap<>(previous == null ? Map.of() : previous.segments());
        final NavigableMap<Long, Path> local = coldSegments(log.id());
        local.putAll(log.segments());
        if (previous != null && local.firstKey() > previous.position()) {
            throw new IOException(bucket.url() + " has the log up to position " + previous.position() + ", but "
                    + directory + " only from " + local.firstKey()
                    + " on. Give it access to the cold segments between, or use a new prefix in offsite.url");
        }
        for (final Map.Entry<Long, Path> segment : local.entrySet()) {
            segments.put(
                    segment.getKey(),
                    segment.getKey().equals(local.lastKey())
                            ? uploader.uploadUpTo(segment.getValue(), Math.max(0, position - segment.getKey()))
                            : uploader.uploadComplete(
                                    segment.getValue(), segments.get(segment.getKey()), FrameScan::requireFull));
        }
        return segments;
    }

    private NavigableMap<Long, Path> coldSegments(long recordingId) throws IOException {
        final String place = ColdStorage.place(directory);
        final Recording cold =
                place.isEmpty() ? null : Recording.all(new File(place)).get(recordingId);
        return new TreeMap<>(cold == null ? Map.of() : cold.segments());
    }

    private Map<String, Manifest.Entry> uploadOthers(FileUploader uploader) throws IOException {
        final Map<String, Manifest.Entry> files = new TreeMap<>();
        final String partialMark = "archive/" + SegmentNames.BEGIN;
        if (Files.exists(directory.resolve(partialMark))) {
            files.put(partialMark, uploader.uploadChanging(directory.resolve(partialMark)));
        }
        for (final Path top : DataSwap.content(directory)) {
            if (!LOCAL_ONLY.contains(String.valueOf(top.getFileName()))) {
                try (Stream<Path> below = Files.walk(top, FileVisitOption.FOLLOW_LINKS)) {
                    for (final Path file : below.filter(Files::isRegularFile).toList()) {
                        final String name = directory.relativize(file).toString();
                        if (!name.equals(RAFT_LOG) && !name.endsWith(".new")) {
                            files.put(name, uploader.uploadChanging(file));
                        }
                    }
                }
            }
        }
        return files;
    }

    /** Deletes the cold segments that the manifest has. */
    void deleteCold(Manifest manifest) throws IOException {
        for (final Map.Entry<Long, Path> segment : coldSegments(manifest.logRecording())
                .headMap(manifest.logBegin(), false)
                .entrySet()) {
            if (manifest.segments().containsKey(segment.getKey())) {
                Files.delete(segment.getValue());
            }
        }
    }

    /** Deletes the chunks that were written before a time, and that neither the manifest nor its history needs. */
    void collectGarbage(Manifest manifest, Instant before) throws IOException {
        final Set<String> needed = history.prune(before);
        needed.addAll(manifest.chunks());
        for (final String key : bucket.list(Chunks.FOLDER, before)) {
            if (!needed.contains(key.substring(Chunks.FOLDER.length()))) {
                bucket.delete(key);
            }
        }
    }
}
