package io.lockstep.clusternode.repair;

import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.lockstep.clusternode.aeron.ForcedLog;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.clusternode.storage.LogFingerprint;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.segment.CompressedSegment;
import io.lockstep.process.log.CellPin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy of the files that have no checksum, kept from a clean stop until the next start. It must never outlast a start, because it has the
 * votes. Its suffix makes earlier releases delete it too, and backups leave it out.
 */
final class MetadataCopy {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataCopy.class);
    private static final String FORCED = "forced";
    private static final List<String> FILES = List.of(
            FORCED,
            "archive/archive.catalog",
            "cluster/" + RecordingLog.RECORDING_LOG_FILE_NAME,
            "cluster/" + NodeStateFile.FILENAME,
            "cluster/last-vote",
            CellPin.FILE_NAME);

    private final DataDirectory data;
    private final Path file;

    MetadataCopy(DataDirectory data) {
        this.data = data;
        file = data.archive().toPath().resolve("metadata.zip" + CompressedSegment.UNFINISHED);
    }

    void write() throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (final String name : FILES) {
                if (Files.exists(data.path().resolve(name))) {
                    zip.putNextEntry(new ZipEntry(name));
                    Files.copy(data.path().resolve(name), zip);
                }
            }
        }
    }

    /** Restores the files that differ, and deletes the copy. */
    void restore() throws IOException {
        if (Files.notExists(file)) {
            return;
        }
        final Map<String, byte[]> copies = read();
        if (isUnchanged(FORCED, copies) && !hasLogGrown()) {
            for (final String name : FILES) {
                final byte[] copy = copies.get(name);
                if (copy != null && !isUnchanged(name, copies)) {
                    final Path damaged = data.path().resolve(name);
                    if (Files.exists(damaged)) {
                        SegmentRepair.keep(damaged);
                    }
                    DurableFiles.replace(damaged, copy);
                    LOG.warn(
                            "repaired {}, which has changed since the member stopped. Check this machine's disk",
                            damaged);
                }
            }
        }
        Files.delete(file);
        DurableFiles.force(data.archive().toPath());
    }

    private boolean isUnchanged(String name, Map<String, byte[]> copies) throws IOException {
        final Path original = data.path().resolve(name);
        return Files.exists(original) && Arrays.equals(Files.readAllBytes(original), copies.get(name));
    }

    private boolean hasLogGrown() throws IOException {
        final ForcedLog.Mark end = data.forcedLog().read();
        return !LogFingerprint.at(end.position(), Recording.all(data.archive()).get(end.recordingId()))
                .header()
                .isEmpty();
    }

    /** Empty if the copy itself fails its checksums. */
    private Map<String, byte[]> read() {
        final Map<String, byte[]> copies = new HashMap<>();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                copies.put(entry.getName(), zip.readAllBytes());
            }
            return copies;
        } catch (IOException | IllegalArgumentException _) {
            return Map.of();
        }
    }
}
