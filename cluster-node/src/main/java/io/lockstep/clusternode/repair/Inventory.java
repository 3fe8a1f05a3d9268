package io.lockstep.clusternode.repair;

import io.aeron.cluster.RecordingLog;
import io.lockstep.clusternode.aeron.AfterPowerCut;
import io.lockstep.clusternode.aeron.DamagedDataException;
import io.lockstep.clusternode.storage.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The segments that a directory must have, by Raft's list of terms and snapshots, and by the archive's catalog. */
final class Inventory {
    private static final int MAX_SEGMENTS = 1 << 20;

    private final DataDirectory data;
    private final List<RecordingLog.Entry> entries;
    private final Map<Long, CatalogEntry> catalog;
    private final long logId;
    private final long snapshotPosition;

    Inventory(DataDirectory data) throws DamagedDataException {
        this.data = data;
        try (RecordingLog raft = new RecordingLog(data.cluster(), false)) {
            entries = raft.entries().stream().filter(entry -> entry.isValid).toList();
            logId = raft.findLastTermRecordingId();
            snapshotPosition = AfterPowerCut.snapshotPosition(raft);
        } catch (Exception e) { // Aeron throws IOException without declaring it
            throw new DamagedDataException(raftFile(data), e);
        }
        catalog = CatalogEntry.all(data);
    }

    static Path raftFile(DataDirectory data) {
        return data.cluster().toPath().resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
    }

    List<RecordingLog.Entry> entries(int type) {
        return entries.stream().filter(entry -> entry.type == type).toList();
    }

    /** The position of the latest snapshot; 0 if there is none. */
    long snapshotPosition() {
        return snapshotPosition;
    }

    CatalogEntry logRecording() throws DamagedDataException {
        final CatalogEntry log = catalog.get(logId);
        if (log == null) {
            throw new DamagedDataException(
                    raftFile(data) + " or " + CatalogEntry.file(data) + " is damaged: they do not list the same log");
        }
        return log;
    }

    /** The log's segments between two positions, newest first. */
    List<Segment> log(long from, long to) throws DamagedDataException {
        return segments(logRecording(), Segment.LOG, from, to).reversed();
    }

    /** Empty if the catalog does not have the whole recording. */
    List<Segment> snapshot(RecordingLog.Entry part) {
        final CatalogEntry recording = catalog.get(part.recordingId);
        return recording == null
                ? List.of()
                : segments(
                        recording,
                        "snapshot:" + part.logPosition + ":" + part.timestamp + ":" + part.serviceId + ":"
                                + recording.stop(),
                        0,
                        recording.stop());
    }

    /** The log up to a position, and the snapshots. Older ones may be absent: they are thinned, and a copy has only the latest. */
    List<Segment> all(long logEnd) throws DamagedDataException {
        final List<Segment> all = new ArrayList<>(log(0, logEnd));
        for (final RecordingLog.Entry part : entries(RecordingLog.ENTRY_TYPE_SNAPSHOT)) {
            final List<Segment> segments = snapshot(part);
            if (part.logPosition == snapshotPosition) {
                all.addAll(0, segments);
            } else if (segments.stream().anyMatch(segment -> Files.exists(segment.file()))) {
                all.addAll(segments);
            }
        }
        return all;
    }

    boolean isSuperseded(Segment segment) {
        return entries(RecordingLog.ENTRY_TYPE_SNAPSHOT).stream()
                        .anyMatch(part ->
                                part.recordingId == segment.recording().id() && part.logPosition < snapshotPosition)
                && segment.recording().id() != logId;
    }

    private List<Segment> segments(CatalogEntry recording, String content, long from, long to) {
        final List<Segment> segments = new ArrayList<>();
        final int length = recording.segmentLength();
        // The limit keeps a damaged position from exhausting the heap.
        for (long base = Math.max(from, recording.start()) & -length;
                base < to && segments.size() < MAX_SEGMENTS;
                base += length) {
            segments.add(new Segment(data.archive(), recording, content, base, (int) Math.min(length, to - base)));
        }
        return segments;
    }
}
