package io.lockstep.clusternode.repair;

import io.lockstep.clusternode.aeron.FrameScan;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.aeron.TermsChecksum;
import io.lockstep.clusternode.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/** Follows a running member's fsyncs with the checksums that Aeron lacks, so that a start after a crash can verify frame headers and terms. */
public final class ChecksumRecorder {
    private final DataDirectory data;
    private final boolean hasElections;
    private long hashedPosition;
    private long scannedBase = -1;
    private FrameScan scan = new FrameScan();
    private long checkedTermsLength;

    public ChecksumRecorder(DataDirectory data, int memberCount) throws IOException {
        this.data = data;
        hasElections = memberCount > 1;
        hashedPosition = data.forcedLog().read().position();
    }

    /** @param position up to which the log is committed and fsynced */
    public void onFsync(Recording log, long position) throws IOException {
        final long from = hashedPosition < 0 ? position - 1 : Math.min(hashedPosition, position - 1);
        final long firstBase = Objects.requireNonNullElse(log.segments().floorKey(from), position);
        hashedPosition = position;
        for (final Map.Entry<Long, Path> segment :
                log.segments().subMap(firstBase, position).entrySet()) {
            if (segment.getKey() >= log.compressedEnd()) {
                hashHeaders(segment.getKey(), segment.getValue(), position);
            }
        }
    }

    /** The scan ends at a damaged frame, which the scrubber then finds. */
    private void hashHeaders(long base, Path segment, long position) throws IOException {
        if (base != scannedBase) {
            scannedBase = base;
            scan = new FrameScan();
        }
        final long length = Files.size(segment);
        scan.continueTo(segment, (int) Math.min(length, position - base), FrameScan.FULL_SPEED);
        new HeaderHashes(data.archive(), base / length).extend(scan);
    }

    /** Reads the terms only if their file has grown. */
    public void recordTerms() throws IOException {
        final long length = Inventory.raftFile(data).toFile().length();
        if (hasElections && length != checkedTermsLength) {
            new TermsChecksum(data.cluster()).extend();
            checkedTermsLength = length;
        }
    }
}
