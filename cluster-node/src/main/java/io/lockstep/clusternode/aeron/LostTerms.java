package io.lockstep.clusternode.aeron;

import io.aeron.cluster.RecordingLog;
import io.lockstep.codecs.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.IoUtil;

/**
 * Terms that begin after the end of a member's log: its list of terms survived a power cut, and the end of its log did not. With them
 * the member would claim a newer log than it has. It might win an election by that, and the leader of such a term never lets it join.
 */
final class LostTerms {
    private LostTerms() {}

    /** Whether an entry is such a term. */
    static boolean isLost(RecordingLog.Entry entry, long logEnd) {
        return entry.type == RecordingLog.ENTRY_TYPE_TERM && entry.termBaseLogPosition > logEnd;
    }

    /**
     * Writes the list of terms and snapshots anew without them, since Aeron removes nothing from it. They come again with the log.
     *
     * @param entries of that list; no valid snapshot is behind the log's end
     */
    static void forget(File cluster, List<RecordingLog.Entry> entries, long logEnd) throws IOException {
        final Path next = cluster.toPath().resolve("terms.new");
        IoUtil.delete(next.toFile(), true);
        try (RecordingLog log = new RecordingLog(Files.createDirectory(next).toFile(), true)) {
            for (RecordingLog.Entry entry : entries) {
                if (entry.isValid && !isLost(entry, logEnd)) {
                    append(entry, log);
                }
            }
        }
        final Path written = next.resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
        new TermsChecksum(cluster).discard();
        DurableFiles.move(written, cluster.toPath().resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
        IoUtil.delete(next.toFile(), true);
    }

    private static void append(RecordingLog.Entry entry, RecordingLog log) {
        if (entry.type == RecordingLog.ENTRY_TYPE_TERM) {
            log.appendTerm(entry.recordingId, entry.leadershipTermId, entry.termBaseLogPosition, entry.timestamp);
        } else {
            log.appendSnapshot(
                    entry.recordingId,
                    entry.leadershipTermId,
                    entry.termBaseLogPosition,
                    entry.logPosition,
                    entry.timestamp,
                    entry.serviceId);
        }
    }
}
