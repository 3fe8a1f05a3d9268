package io.lockstep.clusternode.repair;

import com.sun.net.httpserver.HttpServer;
import io.aeron.cluster.client.ClusterException;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.aeron.AfterPowerCut;
import io.lockstep.clusternode.aeron.DamagedDataException;
import io.lockstep.clusternode.aeron.FrameScan;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.aeron.TermsChecksum;
import io.lockstep.clusternode.aeron.TornTail;
import io.lockstep.clusternode.maintenance.LogCompression;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.segment.SegmentNames;
import io.lockstep.process.log.MemberFiles;
import java.io.IOException;
import java.io.SyncFailedException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Before a member starts, verifies what it will replay. Fsynced data is repaired or refused; only the rest may be cut off. */
public final class StartCheck {
    private static final Logger LOG = LoggerFactory.getLogger(StartCheck.class);

    /** Members that start together, as after a power failure, need this long to serve their segments. */
    private static final long PEER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /** Bounds the duration of a stop. */
    private static final long MAX_READ_AT_STOP = 256 << 20;

    private final NodeConfig config;
    private final DataDirectory data;

    public StartCheck(NodeConfig config, DataDirectory data) {
        this.config = config;
        this.data = data;
    }

    /** @throws DamagedDataException if the member must not start with this data */
    public void run(BooleanSupplier isStopping) throws IOException {
        data.checkFinished();
        new MetadataCopy(data).restore();
        LogCompression.removeLeftovers(data);
        final boolean isEstablished = data.forcedLog().read().position() > 0 && isArchiveMounted();
        long verifiedFrom = 0;
        if (isEstablished) {
            final Inventory inventory = new Inventory(data);
            new MetadataCheck(data, inventory).run();
            if (config.members().count() > 1) { // a single member holds no election that a wrong term could decide
                new TermsChecksum(data.cluster()).verify();
            }
            allowShorterCopy();
            verifiedFrom = inventory.snapshotPosition();
            repair(inventory.log(verifiedFrom, fsyncedEnd(inventory)), isStopping);
        }
        data.checkWhole();
        try {
            AfterPowerCut.repair(
                    data.archive(),
                    data.cluster(),
                    data.forcedLog(),
                    config.durability() == NodeConfig.Durability.FORCED);
        } catch (ClusterException e) {
            throw new DamagedDataException(Inventory.raftFile(data), e);
        }
        if (isEstablished) {
            final Inventory inventory = new Inventory(data);
            if (inventory.snapshotPosition() < verifiedFrom) { // the replay begins at an earlier snapshot now
                repair(inventory.log(inventory.snapshotPosition(), fsyncedEnd(inventory)), isStopping);
            }
        }
    }

    /** A file-by-file copy of a running member can have a later fsynced position than log. It starts as a restored backup anyway. */
    private void allowShorterCopy() throws IOException {
        final Recording log = data.log();
        if (log != null && config.isStrict() && new LogEndMarkers(data.path()).isCopy()) {
            final TornTail tail = TornTail.find(log, Long.MAX_VALUE);
            if (tail.isInterruptedWrite()) {
                data.forcedLog().onTruncation(tail.position());
            }
        }
    }

    private boolean isArchiveMounted() throws IOException {
        return Files.exists(CatalogEntry.file(data))
                || !Recording.all(data.archive()).isEmpty();
    }

    /** The catalog has an earlier end if the member stopped just after an election had truncated its log. */
    private long fsyncedEnd(Inventory inventory) throws IOException {
        final CatalogEntry log = inventory.logRecording();
        final long forced = data.forcedLog().position(log.id());
        return log.stop() < 0 ? forced : Math.min(forced, log.stop());
    }

    private void repair(List<Segment> segments, BooleanSupplier isStopping) throws IOException {
        for (final Segment segment : segments) {
            final String damage = segment.findDamage(FrameScan.FULL_SPEED).orElse(null);
            if (damage != null) {
                final String finding = damage + ", and " + data.forcedLog().file()
                        + " records that this part was fsynced, so a power failure is not the cause";
                if (config.members().count() == 1
                        || SegmentRepair.witnesses(segment).isEmpty()) {
                    throw new DamagedDataException(finding);
                }
                LOG.warn("{}: fetching it from another member", damage);
                fetchWhileServing(segment, finding, isStopping);
            }
        }
    }

    /** The other members may be waiting for a segment of this one. */
    private void fetchWhileServing(Segment segment, String finding, BooleanSupplier isStopping) throws IOException {
        final Principals principals = config.principals().read();
        final HttpServer server = HttpServer.create(
                new InetSocketAddress(
                        config.httpHost(), config.members().get(config.id()).httpPort()),
                0);
        server.createContext(MemberFiles.SEGMENTS, SegmentSource.endpoint(data, () -> principals));
        server.start();
        try {
            final long deadlineNs = System.nanoTime() + PEER_TIMEOUT_NS;
            while (true) {
                try {
                    new SegmentRepair(config, true).repair(segment);
                    return;
                } catch (SyncFailedException e) {
                    throw e;
                } catch (IOException e) {
                    if (System.nanoTime() - deadlineNs > 0 || isStopping.getAsBoolean()) {
                        throw new DamagedDataException(finding + ". It cannot be repaired (" + e.getMessage() + ")");
                    }
                    LockSupport.parkNanos(RETRY_NS);
                }
            }
        } finally {
            server.stop(0);
        }
    }

    /** Records what the next start compares. To be called when the archive has stopped and the log is fsynced. */
    public void onStop() throws IOException {
        new MetadataCopy(data).write();
        final Inventory inventory = new Inventory(data);
        final long end = fsyncedEnd(inventory);
        for (final Segment segment :
                inventory.log(Math.max(inventory.snapshotPosition(), end - MAX_READ_AT_STOP), end)) {
            if (!segment.headerHashes().covers(segment.end())) {
                segment.findDamage(FrameScan.FULL_SPEED).ifPresent(LOG::error);
            }
        }
    }

    /** On an operator's request, gives up the log from its first damage after the latest snapshot. The cell then halts for recovery. */
    public void acceptLoss() throws IOException {
        final Inventory inventory = new Inventory(data);
        final Recording log = data.log();
        for (final Segment segment : inventory
                .log(inventory.snapshotPosition(), fsyncedEnd(inventory))
                .reversed()) {
            if (log != null
                    && segment.base() >= log.segments().firstKey()
                    && !SegmentNames.isCompressed(segment.file())
                    && segment.findDamage(FrameScan.FULL_SPEED).isPresent()) {
                new LogEndMarkers(data.path()).markAsCut(segment.file());
                final TornTail found = TornTail.find(log, segment.base());
                // The hash of the headers does not tell which frame has changed.
                final TornTail tail = found.position() < segment.base() + segment.end()
                        ? found
                        : new TornTail(log, segment.base(), 0);

                tail.cut();
                data.forcedLog().onTruncation(tail.position());
                return;
            }
        }
    }
}
