package io.lockstep.gatewayegress.observer;

import io.aeron.archive.client.AeronArchive;
import java.io.IOException;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The log and the snapshots in a member's archive.
 *
 * @param snapshotId the recording of the newest snapshot
 * @param snapshots recording ids by log position; empty for a member of an older build
 */
record Recordings(long logId, long logBegin, long snapshotId, NavigableMap<Long, Long> snapshots) {
    private static final int LOG_STREAM = 100;
    private static final int SNAPSHOT_STREAM = 106;
    private static final int NONE = -1;
    private static final Pattern SNAPSHOT = Pattern.compile("(?m)^([0-9]{1,18}) ([0-9]{1,18})$");

    /**
     * Asks for it. The log is the recording that is written: others of its stream are what an interrupted repair left.
     *
     * @param completeSnapshots the member's {@code /snapshots}; null if its build has no such route
     * @throws IOException where the member writes no log
     */
    static Recordings ask(AeronArchive archive, @Nullable String completeSnapshots) throws IOException {
        final Set<Long> stored = new HashSet<>();
        final long[] found = {NONE, 0, NONE};
        archive.listRecordings(
                0,
                Integer.MAX_VALUE,
                (controlSessionId,
                        correlationId,
                        recordingId,
                        startTimestamp,
                        stopTimestamp,
                        startPosition,
                        stopPosition,
                        initialTermId,
                        segmentFileLength,
                        termBufferLength,
                        mtuLength,
                        sessionId,
                        streamId,
                        strippedChannel,
                        originalChannel,
                        sourceIdentity) -> {
                    final boolean isWritten = stopPosition == AeronArchive.NULL_POSITION;
                    if (streamId == LOG_STREAM && isWritten) {
                        found[0] = recordingId;
                        found[1] = startPosition;
                    } else if (streamId == SNAPSHOT_STREAM && !isWritten) {
                        found[2] = recordingId;
                        stored.add(recordingId);
                    }
                });
        if (found[0] == NONE) {
            throw new IOException("the member has not started recording its log yet");
        }
        final NavigableMap<Long, Long> snapshots = new TreeMap<>();
        if (completeSnapshots != null) { // a failed snapshot leaves a recording that is not listed
            SNAPSHOT.matcher(completeSnapshots)
                    .results()
                    .forEach(line -> snapshots.put(Long.parseLong(line.group(1)), Long.parseLong(line.group(2))));
            snapshots.values().retainAll(stored);
            found[2] = snapshots.isEmpty() ? NONE : snapshots.lastEntry().getValue();
        }
        return new Recordings(found[0], found[1], found[2], snapshots);
    }

    /** @throws IOException where there is no snapshot */
    long requireSnapshot() throws IOException {
        if (snapshotId == NONE) {
            throw new IOException("the member has no snapshot yet");
        }
        return snapshotId;
    }
}
