package io.lockstep.gatewayegress.observer;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ReplayParams;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.security.CredentialsSupplier;
import io.lockstep.archivetools.log.LogFrames;
import io.lockstep.archivetools.log.LogListener;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.status.StatusClient;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * The committed log of one member, as it grows: a replay from the member's archive that never passes what the cluster has
 * committed. It ends when the member does; its position is the same on every other member.
 */
final class LogTail implements AutoCloseable {
    /** Where to begin: a position behind an entry. */
    @FunctionalInterface
    interface Begin {
        long position(AeronArchive archive, Recordings recordings, MemberStatus member) throws IOException;
    }

    private static final int FRAGMENTS = 64;

    private final AeronArchive archive;
    private final RemoteReplay received;
    private final FragmentAssembler assembler;
    private boolean hasFailed;

    /**
     * Begins to read.
     *
     * @param timeoutNs for each of the member's responses
     * @param from decides where, and may ask the archive
     * @param listener asked for when that is decided
     * @throws IOException where the member does not answer, or has no log yet
     */
    LogTail(
            Aeron aeron,
            ClusterAddress cluster,
            int memberId,
            CredentialsSupplier credentials,
            long timeoutNs,
            Begin from,
            Supplier<LogListener> listener,
            Consumer<Throwable> failures)
            throws IOException {
        final MemberStatus member = status(cluster, memberId, Duration.ofNanos(timeoutNs));
        archive = AeronArchive.connect(new AeronArchive.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .credentialsSupplier(credentials)
                .messageTimeoutNs(timeoutNs)
                .controlRequestChannel("aeron:udp?term-length=64k|endpoint=" + cluster.archive(memberId))
                .controlResponseChannel("aeron:udp?term-length=64k|endpoint=" + cluster.egressHost() + ":0"));
        try {
            final Recordings recordings = Recordings.ask(archive, StatusPages.ask(cluster, memberId, "/snapshots"));
            received = new RemoteReplay(
                    aeron,
                    archive,
                    cluster,
                    recordings.logId(),
                    new ReplayParams()
                            .position(from.position(archive, recordings, member))
                            .length(AeronArchive.REPLAY_ALL_AND_FOLLOW)
                            .boundingLimitCounterId(member.commitPositionCounterId()));
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietClose(archive);
            throw e;
        }
        final LogFrames frames = new LogFrames(listener.get());
        assembler = new FragmentAssembler((buffer, offset, length, header) -> {
            try {
                if (!hasFailed) {
                    frames.onFrame(header.position(), FrameDescriptor.UNFRAGMENTED, buffer, offset, length);
                }
            } catch (RuntimeException | Error e) {
                hasFailed = true;
                failures.accept(e); // Aeron would swallow it
            }
        });
    }

    /** The commit counter has another number in each member and each run: the member's status server tells it. */
    private static MemberStatus status(ClusterAddress cluster, int memberId, Duration timeout) throws IOException {
        try (StatusClient client = new StatusClient(timeout)) {
            final MemberStatus member = StatusPages.status(client, cluster, memberId);
            if (member.commitPositionCounterId() < 0) {
                throw new IOException("member " + memberId + " has committed nothing yet");
            }
            return member;
        }
    }

    /** @return number of frames read; -1 when it has ended */
    int poll() {
        final Image image = received.image();
        return image.isClosed() ? -1 : image.poll(assembler, FRAGMENTS);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(received, archive);
    }
}
