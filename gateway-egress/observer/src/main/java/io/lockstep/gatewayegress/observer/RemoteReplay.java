package io.lockstep.gatewayegress.observer;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ReplayParams;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.LogReaders;
import io.lockstep.statemachine.engine.Levels;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/** A recording that a member's archive sends to this process. */
final class RemoteReplay implements AutoCloseable {

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final long timeoutNs;
    private final Subscription subscription;
    private final Image image;

    /** @throws IOException where it does not begin in the time that the archive is given for an answer */
    RemoteReplay(Aeron aeron, AeronArchive archive, ClusterAddress cluster, long recordingId, ReplayParams params)
            throws IOException {
        timeoutNs = archive.context().messageTimeoutNs();
        subscription = aeron.addSubscription("aeron:udp?endpoint=" + cluster.egressHost() + ":0", LogReaders.STREAM);
        try {
            archive.startReplay(
                    recordingId, LogReaders.withLevel(awaitChannel(), Levels.NEWEST), LogReaders.STREAM, params);
            image = awaitImage();
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietClose(subscription);
            throw e;
        }
    }

    private String awaitChannel() throws IOException {
        final long untilNs = System.nanoTime() + timeoutNs;
        String channel = subscription.tryResolveChannelEndpointPort();
        while (channel == null) {
            pause(untilNs, "no port for the replay");
            channel = subscription.tryResolveChannelEndpointPort();
        }
        return channel;
    }

    private Image awaitImage() throws IOException {
        final long untilNs = System.nanoTime() + timeoutNs;
        while (subscription.imageCount() == 0) {
            pause(untilNs, "the replay does not begin");
        }
        return subscription.imageAtIndex(0);
    }

    private static void pause(long untilNs, String otherwise) throws IOException {
        if (System.nanoTime() > untilNs) {
            throw new IOException(otherwise);
        }
        LockSupport.parkNanos(PAUSE_NS);
    }

    Image image() {
        return image;
    }

    @Override
    public void close() {
        subscription.close();
    }
}
