package io.lockstep.archivetools.history;

import io.aeron.cluster.codecs.ClientSessionDecoder;
import io.aeron.cluster.codecs.ClusterActionRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.lockstep.archivetools.log.DamagedLogException;
import io.lockstep.archivetools.log.LogReader;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.archivetools.log.SegmentFiles.Segment;
import io.lockstep.archivetools.log.WholeMessages;
import io.lockstep.codecs.segment.SegmentNames;
import io.lockstep.statemachine.wire.CorruptSnapshotException;
import io.lockstep.statemachine.wire.SnapshotReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The engine's state as a member kept it beside its log: a recording that begins with what the cluster knows of its sessions.
 */
final class Snapshot {
    private static final int STREAM = ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT;

    /** The log's entry that asks for a snapshot has one frame of this length. */
    static final int REQUEST_LENGTH = 96;

    private final long position;
    private final List<Segment> recording;
    private final List<Segment> log;
    private @Nullable Boolean isOfLog;

    private Snapshot(long position, List<Segment> recording, List<Segment> log) {
        this.position = position;
        this.recording = recording;
        this.log = log;
    }

    /** The log position just after the entry that requested it. */
    long position() {
        return position;
    }

    List<Segment> recording() {
        return recording;
    }

    /** Those in a member's directory, the latest first. Some may fail {@link #isOfLog}. */
    static List<Snapshot> find(Path archive) throws IOException {
        final List<Segment> log = SegmentFiles.find(archive);
        final List<Snapshot> found = new ArrayList<>();
        for (final List<Segment> recording : SegmentFiles.recordings(archive, STREAM)) {
            final long[] position = {-1};
            try {
                new LogReader(recording, STREAM, true).read(1, new WholeMessages((_, buffer, offset, _) -> {
                    final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
                    if (header.templateId() == SnapshotMarkerDecoder.TEMPLATE_ID) {
                        position[0] = new SnapshotMarkerDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .logPosition();
                    }
                }));
                found.add(new Snapshot(position[0], recording, log));
            } catch (DamagedLogException _) {
                // there may be others
            }
        }
        final Path compressed = archive.resolveSibling(SegmentNames.OLD_SNAPSHOTS);
        if (Files.isDirectory(compressed)) {
            SegmentNames.list(compressed).forEach((position, files) -> {
                final List<Segment> recording = new ArrayList<>();
                files.forEach((start, file) -> recording.add(new Segment(file, start, start)));
                found.add(new Snapshot(position, recording, log));
            });
        }
        found.removeIf(each -> each.position < log.getFirst().begin() + REQUEST_LENGTH);
        found.sort(Comparator.comparingLong(Snapshot::position).reversed());
        return found;
    }

    /** False for what is left of another log. It is checked on first use, because each check decompresses a block of the log. */
    boolean isOfLog() {
        if (isOfLog == null) {
            isOfLog = isAskedFor();
        }
        return isOfLog;
    }

    private boolean isAskedFor() {
        final boolean[] isAskedFor = {false};
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        try {
            LogReader.behind(position - REQUEST_LENGTH, log, true).read(position, (end, _, buffer, offset, _) -> {
                header.wrap(buffer, offset);
                isAskedFor[0] = end == position && header.templateId() == ClusterActionRequestDecoder.TEMPLATE_ID;
            });
        } catch (DamagedLogException _) {
            return false; // no entry begins there
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return isAskedFor[0];
    }

    /**
     * Brings an engine that has seen nothing to what it was here.
     *
     * @return whether it is whole; if not, the engine must not be used
     */
    boolean load(Replay replay) throws IOException {
        if (!isOfLog()) {
            return false;
        }
        final SnapshotReader state = new SnapshotReader(replay.host());
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        try {
            new LogReader(recording, STREAM, true)
                    .read(Long.MAX_VALUE, new WholeMessages((_, buffer, offset, length) -> {
                        header.wrap(buffer, offset);
                        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
                            state.read(buffer, offset, length);
                        } else if (header.templateId() == ClientSessionDecoder.TEMPLATE_ID) {
                            replay.restoreSession(session(buffer, offset, header));
                        }
                    }));
        } catch (DamagedLogException | CorruptSnapshotException _) {
            return false;
        }
        return state.isComplete();
    }

    private static long session(DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        return new ClientSessionDecoder()
                .wrapAndApplyHeader(buffer, offset, header)
                .clusterSessionId();
    }
}
