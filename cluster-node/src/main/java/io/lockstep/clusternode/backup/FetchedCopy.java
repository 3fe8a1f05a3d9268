package io.lockstep.clusternode.backup;

import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.peers.PeerStatusClient;
import io.lockstep.clusternode.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.IoUtil;

/** A {@link LiveCopy} that ends when it has caught up: for a stopped member, on its own ports. */
final class FetchedCopy {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long TELL_EVERY_NS = TimeUnit.SECONDS.toNanos(5);

    private FetchedCopy() {}

    /**
     * Makes one.
     *
     * @param to does not exist yet
     * @param leader the copy has at least what this had committed
     * @param timeout how long the copy may make no progress
     * @throws IOException with why not; the caller removes what is left
     */
    static void make(
            NodeConfig config, Path to, PeerStatusClient.Status leader, Duration timeout, Consumer<String> progress)
            throws IOException {
        try {
            make(config, to, leader, timeout, progress, false);
        } catch (IOException e) {
            progress.accept("the copy from a follower failed (" + e.getMessage() + "): copying from the leader …");
            IoUtil.delete(to.toFile(), false);
            make(config, to, leader, timeout, progress, true);
        }
    }

    private static void make(
            NodeConfig config,
            Path to,
            PeerStatusClient.Status leader,
            Duration timeout,
            Consumer<String> progress,
            boolean readsLeader)
            throws IOException {
        try (DataDirectory data = new DataDirectory(to)) {
            final CopyMonitor watch = new CopyMonitor(config, data, false);
            try (LiveCopy _ = new LiveCopy(config, config.members().get(config.id()), data, watch, readsLeader)) {
                await(watch, new CopyCompression(config, data), leader, timeout, progress);
            } catch (RuntimeException e) {
                throw new IOException("cannot start the copy: " + e, e);
            }
        }
    }

    private static void await(
            CopyMonitor watch,
            CopyCompression compression,
            PeerStatusClient.Status leader,
            Duration timeout,
            Consumer<String> progress)
            throws IOException {
        long position = 0;
        long grownNs = System.nanoTime();
        long toldNs = grownNs;
        while (!watch.isOfUse() || watch.position() < leader.commitPosition()) {
            watch.mustGoOn();
            compression.poll();
            final long nowNs = System.nanoTime();
            final long goal = Math.max(leader.commitPosition(), watch.snapshotPosition());
            if (position < goal && watch.position() > position) {
                position = watch.position();
                grownNs = nowNs;
            }
            if (nowNs - grownNs > timeout.toNanos()) {
                throw new IOException(
                        position < goal
                                ? watch.trouble()
                                : "timed out waiting for a snapshot: retry with a longer --wait");
            }
            if (nowNs - toldNs > TELL_EVERY_NS && position > 0) {
                toldNs = nowNs;
                progress.accept((Math.max(0, goal - position) >> 20) + " MB of the log remaining …");
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }
}
