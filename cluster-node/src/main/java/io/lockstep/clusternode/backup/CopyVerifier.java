package io.lockstep.clusternode.backup;

import io.aeron.archive.CatalogView;
import io.aeron.archive.client.RecordingDescriptorConsumer;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.aeron.TornTail;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.agrona.collections.MutableLong;

/** Checks that a member can start from a copy: its last snapshot and its log are present, and every frame is intact. */
public final class CopyVerifier {
    private CopyVerifier() {}

    /**
     * Reads all of it. The log may end in the middle of a frame where it was copied while it grew.
     *
     * @return the log
     * @throws IOException that names what is damaged or missing
     */
    public static Recording check(Path copy) throws IOException {
        final File archive = copy.resolve("archive").toFile();
        try (RecordingLog raft = new RecordingLog(copy.resolve("cluster").toFile(), false)) {
            long snapshotPosition = 0;
            for (final int part : List.of(ConsensusModule.Configuration.SERVICE_ID, 0)) {
                final RecordingLog.Entry snapshot = raft.getLatestSnapshot(part);
                if (snapshot != null) {
                    check("snapshot", archive, snapshot.recordingId, 0);
                    snapshotPosition = snapshot.logPosition;
                }
            }
            final Recording log = check("log", archive, raft.findLastTermRecordingId(), snapshotPosition);
            if (TornTail.wholeEnd(log.fromLastFile()) < raft.findLastTerm().termBaseLogPosition) {
                throw new IOException(
                        "its log ends before its last term begins: it is a backup that has not caught up yet");
            }
            return log;
        }
    }

    private static Recording check(String what, File archive, long id, long leastEnd) throws IOException {
        final Recording recording = Recording.all(archive).get(id);
        final MutableLong start = new MutableLong();
        final MutableLong stop = new MutableLong(); // -1 where it grew
        final RecordingDescriptorConsumer extent = (_, _, _, _, _, from, to, _, _, _, _, _, _, _, _, _) -> {
            start.set(from);
            stop.set(to);
        };
        if (recording == null || !isInCatalog(archive, id, extent)) {
            throw new IOException("its " + what + " is missing");
        }
        final long end = recording.segments().firstKey() > start.get() ? start.get() : TornTail.wholeEnd(recording);
        if (end < Math.max(Math.max(leastEnd, stop.get()), recording.segments().lastKey())) {
            throw new IOException("its " + what + " is damaged or missing from position " + end + " on");
        }
        return recording;
    }

    private static boolean isInCatalog(File archive, long id, RecordingDescriptorConsumer entry) throws IOException {
        try {
            return CatalogView.listRecording(archive, id, entry);
        } catch (Exception e) { // Aeron throws IOException without declaring it
            throw new IOException("its catalog is damaged", e);
        }
    }
}
