package io.lockstep.benchmarks.age;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.ArchivingMediaDriver;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.driver.ThreadingMode;
import io.lockstep.clusternode.Node;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.process.PatientAeron;
import io.lockstep.process.RuntimeDirectory;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/** A member's archive without the member: it records what is offered to it. */
final class Recorder implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final IdleStrategy idle = new SleepingMillisIdleStrategy();
    private final RuntimeDirectory runtime = new RuntimeDirectory("bench");
    private final int mtu;
    private final ArchivingMediaDriver driver;
    private final AeronArchive archive;

    Recorder(NodeConfig config, File directory) throws IOException {
        final String aeron = runtime.file("aeron").getPath();
        mtu = config.mtu();
        driver = ArchivingMediaDriver.launch(
                PatientAeron.driver()
                        .aeronDirectoryName(aeron)
                        .threadingMode(ThreadingMode.SHARED)
                        .sharedIdleStrategy(idle)
                        .termBufferSparseFile(true),
                new Archive.Context()
                        .archiveDir(directory)
                        .markFileDir(runtime.file("archive-mark"))
                        .controlChannel("aeron:udp?endpoint=localhost:0")
                        .localControlChannel(Node.LOCAL_CONTROL)
                        .replicationChannel("aeron:udp?endpoint=localhost:0")
                        .threadingMode(ArchiveThreadingMode.SHARED)
                        .idleStrategySupplier(SleepingMillisIdleStrategy::new)
                        .segmentFileLength(config.segmentLength())
                        .recordChecksum(Checksums.crc32c()));
        archive = connect();
    }

    /** Another client, which the caller closes. */
    AeronArchive connect() {
        return AeronArchive.connect(Node.localArchive(driver.mediaDriver().aeronDirectoryName())
                .idleStrategy(idle)
                .messageTimeoutNs(TIMEOUT.toNanos()));
    }

    /** One recording. */
    final class Stream implements AutoCloseable {
        private final Aeron aeron = archive.context().aeron();
        private final CountersReader counters = aeron.countersReader();
        private final ExclusivePublication publication;
        private final long id;

        Stream(int streamId, int termLength) {
            final String channel = "aeron:ipc?term-length=" + termLength + "|mtu=" + mtu;
            publication = aeron.addExclusivePublication(channel, streamId);
            archive.startRecording(
                    ChannelUri.addSessionId(channel, publication.sessionId()), streamId, SourceLocation.LOCAL);
            await(() -> counter() != CountersReader.NULL_COUNTER_ID);
            id = RecordingPos.getRecordingId(counters, counter());
        }

        private int counter() {
            return RecordingPos.findCounterIdBySession(counters, publication.sessionId(), archive.archiveId());
        }

        long id() {
            return id;
        }

        /** @return the position after the message */
        long add(DirectBuffer buffer, int offset, int length) {
            if (publication.offer(buffer, offset, length) < 0) {
                await(() -> publication.offer(buffer, offset, length) > 0);
            }
            return publication.position();
        }

        @Override
        public void close() {
            final int counter = counter();
            await(() -> counters.getCounterValue(counter) == publication.position());
            archive.stopRecording(publication);
            publication.close();
            await(() -> archive.getStopPosition(id) != AeronArchive.NULL_POSITION);
        }
    }

    private void await(BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException("the archive has recorded nothing for " + TIMEOUT.toSeconds() + " s");
            }
            idle.idle();
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(archive, driver, runtime);
    }
}
