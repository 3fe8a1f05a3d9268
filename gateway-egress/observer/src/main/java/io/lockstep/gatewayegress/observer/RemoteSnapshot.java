package io.lockstep.gatewayegress.observer;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ReplayParams;
import io.aeron.cluster.codecs.ClientSessionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.lockstep.archivetools.history.Replay;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.statemachine.wire.SnapshotReader;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;

/** A member's last snapshot, where the log no longer has its beginning: first what the cluster keeps in it, then the engine's rows. */
final class RemoteSnapshot {
    private static final int FRAGMENTS = 64;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final Replay replay;
    private final SnapshotReader rows;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ClientSessionDecoder session = new ClientSessionDecoder();

    private RemoteSnapshot(Replay replay) {
        this.replay = replay;
        rows = new SnapshotReader(replay.host());
    }

    /**
     * Brings an engine that has read nothing to where the snapshot was taken.
     *
     * @throws IOException where it does not come, or not whole
     */
    static void load(Aeron aeron, AeronArchive archive, ClusterAddress cluster, long recordingId, Replay replay)
            throws IOException {
        final RemoteSnapshot snapshot = new RemoteSnapshot(replay);
        final FragmentAssembler assembler =
                new FragmentAssembler((buffer, offset, length, frame) -> snapshot.read(buffer, offset, length));
        final long untilNs = System.nanoTime() + TIMEOUT_NS;
        try (RemoteReplay received =
                new RemoteReplay(aeron, archive, cluster, recordingId, new ReplayParams().position(0))) {
            final Image image = received.image();
            while (!snapshot.rows.isComplete()) {
                if (image.poll(assembler, FRAGMENTS) == 0) {
                    if (image.isClosed() || image.isEndOfStream() || System.nanoTime() > untilNs) {
                        throw new IOException("the snapshot was not received completely");
                    }
                    LockSupport.parkNanos(PAUSE_NS);
                }
            }
        }
    }

    private void read(DirectBuffer buffer, int offset, int length) {
        header.wrap(buffer, offset);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            rows.read(buffer, offset, length);
        } else if (header.templateId() == ClientSessionDecoder.TEMPLATE_ID) {
            replay.restoreSession(
                    session.wrapAndApplyHeader(buffer, offset, header).clusterSessionId());
        }
    }
}
