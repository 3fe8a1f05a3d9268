package io.lockstep.gatewayegress.wire;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.lockstep.codecs.WireJournalLayout;
import io.lockstep.process.ErrorLines;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.wake.Bell;
import io.lockstep.process.wake.YoungSleeper;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An archive that runs, with one new recording of the wire journal. */
final class WireArchive implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WireArchive.class);

    /** An eighth of a term. A thousand trades are a third of that. */
    static final int LONGEST_RECORD = 512 * 1024;

    private static final String CHANNEL = "aeron:ipc?term-length=4m|alias=wire-journal";

    private static final String CONTROL = "aeron:ipc?term-length=64k";
    private static final int SEGMENT_LENGTH = 16 * 1024 * 1024;
    static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    /** Wakes the archive when there is something to record. */
    private final Bell bell = new Bell();

    private final Archive server;
    private final AeronArchive archive;
    private final ExclusivePublication publication;
    private final WireShelf shelf;

    /** Begins to record; leaves nothing open when it throws. */
    WireArchive(RuntimeDirectory runtime, String aeronDirectory, Path dataDir, long maxBytes) {
        server = Archive.launch(new Archive.Context()
                .aeronDirectoryName(aeronDirectory)
                .epochClock(ProcessClock::epochMs)
                .archiveDir(dataDir.resolve(WireJournalLayout.DIRECTORY).toFile())
                .markFileDir(runtime.file("wire-mark"))
                .controlChannelEnabled(false)
                .localControlChannel(CONTROL)
                .archiveClientContext(new AeronArchive.Context()
                        .controlRequestChannel(CONTROL)
                        .controlResponseChannel(CONTROL))
                .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
                .recordingEventsEnabled(false)
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(() -> bell.sleeper(YoungSleeper.forHousekeeping()::sleepNs))
                .segmentFileLength(SEGMENT_LENGTH)
                .lowStorageSpaceThreshold(0) // whoever opens it has looked
                .recordChecksum(Checksums.crc32c())
                .errorHandler(new ErrorLines(line -> LOG.warn("wire journal: {}", line))));
        Aeron aeron = null;
        try {
            aeron = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(aeronDirectory)
                    .epochClock(ProcessClock::epochMs)
                    .idleStrategy(YoungSleeper.forHousekeeping())
                    .errorHandler(new ErrorLines(line -> LOG.warn("wire journal: {}", line))));
            archive = AeronArchive.connect(new AeronArchive.Context()
                    .aeron(aeron)
                    .ownsAeronClient(true)
                    .idleStrategy(new Bell().sleeper(bell, napNs -> napNs))
                    .controlRequestChannel(CONTROL)
                    .controlResponseChannel(CONTROL));
            shelf = new WireShelf(archive, SEGMENT_LENGTH, maxBytes);
            // This one alone: that of a recording that has failed may still be there.
            publication = archive.addRecordedExclusivePublication(CHANNEL, WireJournalLayout.STREAM);
        } catch (RuntimeException e) {
            CloseHelper.quietCloseAll(aeron, server);
            throw e;
        }
        final long untilNs = System.nanoTime() + PATIENCE_NS;
        while (!publication.isConnected() && System.nanoTime() < untilNs) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    /** @return false where it is too long, or cannot be taken at once */
    boolean offer(DirectBuffer record, int length) {
        if (length > LONGEST_RECORD || publication.offer(record, 0, length) < 0) {
            return false;
        }
        bell.ring();
        return true;
    }

    /** Aeron closes its clients for good after a long pause of the process. */
    boolean hasTimedOut() {
        return archive.context().aeron().isClosed() || server.context().aeron().isClosed();
    }

    /** A recording ends for good with the first write that fails. */
    boolean hasEnded() {
        return hasTimedOut() || shelf.recorded(publication.sessionId()) == Long.MAX_VALUE;
    }

    /** Removes the oldest part where there is too much. */
    void tidy() {
        shelf.tidy();
    }

    /** What was offered before is recorded when this returns, if the archive is not stuck. */
    @Override
    public void close() {
        final long untilNs = System.nanoTime() + PATIENCE_NS;
        try {
            while (!hasTimedOut()
                    && shelf.recorded(publication.sessionId()) < publication.position()
                    && System.nanoTime() < untilNs) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
        } finally {
            CloseHelper.quietCloseAll(publication, archive, archive.context().aeron(), server);
        }
    }
}
