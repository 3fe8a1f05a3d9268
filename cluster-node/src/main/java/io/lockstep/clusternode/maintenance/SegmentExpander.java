package io.lockstep.clusternode.maintenance;

import io.aeron.AeronCounters;
import io.aeron.archive.CatalogView;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.repair.Suspects;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.segment.CompressedSegment;
import io.lockstep.codecs.segment.SegmentNames;
import io.lockstep.process.ErrorLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.CountersReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the archive replay compressed segments, by keeping plain copies just ahead of each replay. The driver's counters show the
 * replays' positions. A replay waits for its first file; one that overtakes the copies fails, and its client resumes with a new one.
 */
final class SegmentExpander implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentExpander.class);
    private static final long PERIOD_MS = 100;
    private static final long READ_AHEAD = 128 << 20;

    /** Copies outlive their replay, so that a client that timed out succeeds when it retries. */
    private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(10);

    /** @param channel matches the channels of this recording's replays */
    private record Layout(long recordingId, int segmentLength, Pattern channel) {}

    private record Replay(long position, long seenNs) {}

    private final DataDirectory data;
    private final CountersReader counters;
    private final LongSupplier spareBytes;
    private final Suspects suspects;
    private final ErrorLines errors = new ErrorLines(line -> LOG.warn("cannot replay the compressed log: {}", line));
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("segment-expander").factory());
    private final Map<Integer, Replay> replays = new HashMap<>();
    private final Set<Path> copies = new HashSet<>();
    private @Nullable Layout layout;
    private volatile long compressedEnd;

    /** @param spareBytes the disk space that further copies may take */
    SegmentExpander(DataDirectory data, CountersReader counters, LongSupplier spareBytes, Suspects suspects)
            throws IOException {
        this.suspects = suspects;
        this.data = data;
        this.counters = counters;
        this.spareBytes = spareBytes;
        readLayout();
    }

    /** Takes over the plain file of a segment that was just compressed, and deletes it when no replay needs it. */
    synchronized void adopt(Path plain) throws IOException {
        readLayout();
        copies.add(plain);
    }

    long compressedEnd() {
        return compressedEnd;
    }

    /** Polling starts with the first compressed segment. */
    private synchronized void readLayout() throws IOException {
        final Recording log = data.log();
        if (log != null && log.compressedEnd() > 0) {
            if (compressedEnd == 0) {
                final var _ = thread.scheduleWithFixedDelay(this::poll, 0, PERIOD_MS, TimeUnit.MILLISECONDS);
            }
            compressedEnd = log.compressedEnd();
            CatalogView.listRecording(
                    data.archive(),
                    log.id(),
                    (_, _, id, _, _, _, _, initialTermId, segmentLength, _, _, _, _, _, _, _) -> layout =
                            new Layout(id, segmentLength, Pattern.compile("init-term-id=" + initialTermId + "\\b")));
        }
    }

    private synchronized void poll() {
        try {
            if (layout != null) {
                findReplays(layout);
                provide(neededFiles(layout), layout.segmentLength);
            }
        } catch (IOException | RuntimeException e) {
            errors.onError(e);
        } catch (LinkageError e) {
            errors.onError(LogCompression.unavailable(e));
        }
    }

    private void findReplays(Layout log) {
        final long nowNs = System.nanoTime();
        for (int id = 0;
                id <= counters.maxCounterId() && counters.getCounterState(id) != CountersReader.RECORD_UNUSED;
                id++) {
            if (counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED
                    && counters.getCounterTypeId(id) == AeronCounters.DRIVER_PUBLISHER_POS_TYPE_ID
                    && log.channel.matcher(counters.getCounterLabel(id)).find()) {
                replays.put(id, new Replay(counters.getCounterValue(id), nowNs));
            }
        }
        replays.values().removeIf(replay -> nowNs - replay.seenNs > LINGER_NS);
    }

    /** Lists the latest first, so that a new replay starts only when its read-ahead is complete. */
    private List<Path> neededFiles(Layout log) {
        final NavigableSet<Long> positions = new TreeSet<>();
        for (final Replay replay : replays.values()) {
            final long last = Math.min(compressedEnd - 1, replay.position + Math.max(READ_AHEAD, log.segmentLength));
            for (long at = replay.position & -log.segmentLength; at <= last; at += log.segmentLength) {
                positions.add(at);
            }
        }
        return positions.reversed().stream()
                .map(at -> Recording.segment(data.archive(), log.recordingId, at))
                .toList();
    }

    private void provide(List<Path> needed, int segmentLength) throws IOException {
        for (final Path copy : List.copyOf(copies)) {
            if (!needed.contains(copy)) {
                Files.deleteIfExists(copy);
                copies.remove(copy);
            }
        }
        for (final Path plain : needed) {
            if (!copies.contains(plain) && Files.exists(SegmentNames.compressed(plain))) {
                expand(plain, segmentLength);
            }
        }
    }

    /** A failure does not hold up the replays of other segments. */
    private void expand(Path plain, int segmentLength) {
        try {
            if (spareBytes.getAsLong() < segmentLength) {
                throw new IOException("the disk has no space to decompress a segment: free some, or enlarge it");
            }
            copies.add(CompressedSegment.expand(SegmentNames.compressed(plain)));
        } catch (IOException e) {
            suspects.onError(e);
            errors.onError(e);
        }
    }

    /** Waits for the thread, because the counters are unmapped afterwards. */
    @Override
    public void close() {
        thread.close();
        CloseHelper.quietClose(() -> provide(List.of(), 0));
    }
}
