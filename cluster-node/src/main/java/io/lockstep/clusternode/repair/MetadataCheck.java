package io.lockstep.clusternode.repair;

import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.clusternode.aeron.DamagedDataException;
import io.lockstep.clusternode.aeron.FrameScan;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.aeron.VoteFile;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.segment.SegmentNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/** Compares the files that have no checksum with each other, and with the frames that they describe. */
final class MetadataCheck {
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;

    private final DataDirectory data;
    private final Inventory inventory;

    MetadataCheck(DataDirectory data, Inventory inventory) {
        this.data = data;
        this.inventory = inventory;
    }

    void run() throws IOException {
        final CatalogEntry log = inventory.logRecording();
        final Recording files = Recording.all(data.archive()).get(log.id());
        require(files == null || log.start() <= files.segments().lastKey(), "the log's start");
        for (final Segment first : inventory.log(inventory.snapshotPosition(), inventory.snapshotPosition() + 1)) {
            checkFirstFrame(first);
        }
        checkTerms(log);
        final RecordingLog.Entry[] parts = inventory.entries(RecordingLog.ENTRY_TYPE_SNAPSHOT).stream()
                .filter(part -> part.logPosition == inventory.snapshotPosition())
                .toArray(RecordingLog.Entry[]::new);
        for (final RecordingLog.Entry part : parts) {
            checkSnapshot(part);
        }
    }

    private void checkTerms(CatalogEntry log) throws IOException {
        long last = 0;
        for (final RecordingLog.Entry term : inventory.entries(RecordingLog.ENTRY_TYPE_TERM)) {
            require(term.recordingId == log.id(), "the recording of term " + term.leadershipTermId);
            last = term.leadershipTermId;
        }
        for (final Map.Entry<Path, Long> vote : VoteFile.readAll(data.cluster()).entrySet()) {
            if (!VoteFile.isPossible(vote.getValue(), last)) {
                throw new DamagedDataException(vote.getKey() + " is damaged: it has a vote in term " + vote.getValue()
                        + ", but the last term is " + last);
            }
        }
    }

    private void checkSnapshot(RecordingLog.Entry part) throws IOException {
        final List<Segment> segments = inventory.snapshot(part);
        if (!segments.isEmpty() && checkFirstFrame(segments.getFirst())) {
            final SnapshotMarkerDecoder marker = new SnapshotMarkerDecoder()
                    .wrap(
                            new UnsafeBuffer(segments.getFirst()
                                    .read(
                                            HEADER + MessageHeaderDecoder.ENCODED_LENGTH,
                                            SnapshotMarkerDecoder.BLOCK_LENGTH)),
                            0,
                            SnapshotMarkerDecoder.BLOCK_LENGTH,
                            SnapshotMarkerDecoder.SCHEMA_VERSION);
            require(marker.logPosition() == part.logPosition, "the position of the latest snapshot");
        }
    }

    /** Returns false if the segment does not begin with two intact frames, which confirm each other's headers. */
    private boolean checkFirstFrame(Segment segment) throws IOException {
        if (Files.notExists(segment.file())
                || SegmentNames.isCompressed(segment.file())
                || FrameScan.of(segment.file(), Short.MAX_VALUE, FrameScan.FULL_SPEED)
                                .lastDataFrame()
                        <= 0) {
            return false;
        }
        final DataHeaderFlyweight header = new DataHeaderFlyweight(new UnsafeBuffer(segment.read(0, HEADER)));
        require(
                header.termId() == segment.recording().termIdAt(segment.base())
                        && header.streamId() == segment.recording().streamId(),
                "the stream of " + segment.name());
        return true;
    }

    private void require(boolean isConsistent, String subject) throws DamagedDataException {
        if (!isConsistent) {
            throw new DamagedDataException(Inventory.raftFile(data) + " or " + CatalogEntry.file(data)
                    + " is damaged: the files disagree on " + subject);
        }
    }
}
