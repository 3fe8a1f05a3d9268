package io.lockstep.clusternode.repair;

import io.aeron.archive.CatalogView;
import io.aeron.logbuffer.FrameDescriptor;
import io.lockstep.clusternode.aeron.DamagedDataException;
import io.lockstep.clusternode.storage.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.agrona.BitUtil;

/**
 * A recording as the archive's catalog describes it.
 *
 * @param stop -1 while it is active, and after a crash
 */
public record CatalogEntry(
        long id, long start, long stop, int initialTermId, int segmentLength, int termLength, int mtu, int streamId) {
    static Path file(DataDirectory data) {
        return data.archive().toPath().resolve("archive.catalog");
    }

    public static Optional<CatalogEntry> find(DataDirectory data, long id) throws DamagedDataException {
        return Files.exists(file(data)) ? Optional.ofNullable(all(data).get(id)) : Optional.empty();
    }

    static Map<Long, CatalogEntry> all(DataDirectory data) throws DamagedDataException {
        final Map<Long, CatalogEntry> all = new HashMap<>();
        try {
            CatalogView.listRecordings(
                    data.archive(),
                    (_, _, id, _, _, start, stop, termId, segment, term, mtu, _, stream, _, _, _) ->
                            all.put(id, new CatalogEntry(id, start, stop, termId, segment, term, mtu, stream)));
        } catch (Exception e) { // Aeron throws IOException without declaring it
            throw new DamagedDataException(file(data), e);
        }
        all.values().removeIf(entry -> !entry.isPossible());
        return all;
    }

    private boolean isPossible() {
        return BitUtil.isPowerOfTwo(termLength)
                && BitUtil.isPowerOfTwo(segmentLength)
                && segmentLength >= termLength
                && start >= 0
                && start % termLength == 0
                && mtu > 0
                && mtu < termLength
                && mtu % FrameDescriptor.FRAME_ALIGNMENT == 0;
    }

    int termIdAt(long position) {
        return initialTermId + (int) (position / termLength);
    }
}
