package io.lockstep.clusternode.backup;

import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterBackup;
import io.aeron.driver.MediaDriver;
import io.lockstep.clusternode.Node;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.access.Attachments;
import io.lockstep.clusternode.config.MemberAddresses;
import io.lockstep.clusternode.config.PortCheck;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Principals;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.CellPin;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.process.log.Login;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Maintains a copy of a member's directory over the network: Aeron's ClusterBackup records a follower's committed log and
 * fetches its snapshots. The copy does not vote and has no engine, and the cell never waits for it. All writes are fsynced.
 */
final class LiveCopy implements AutoCloseable {
    /** How soon it learns of a new snapshot or term. The log itself comes all the time. */
    private static final long ASK_EVERY_NS = TimeUnit.SECONDS.toNanos(1);

    /** A member that says nothing for so long is left for another. */
    private static final long ANSWER_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long STANDS_STILL_MS = TimeUnit.SECONDS.toMillis(30);
    private static final long COOL_DOWN_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long LONGEST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final int FORCED = NodeConfig.Durability.FORCED.fileSyncLevel();

    private final NodeConfig config;
    private final MemberAddresses.Address own;
    private final DataDirectory data;
    private final CopyMonitor watch;
    private final Principals.Principal principal;
    private final RuntimeDirectory runtime;
    private final MediaDriver driver;
    private final Archive archive;
    private final ClusterBackup backup;

    /**
     * Begins, or goes on where the directory ends.
     *
     * @param own where members answer
     * @param readsLeader for when no follower can supply the log
     */
    LiveCopy(NodeConfig config, MemberAddresses.Address own, DataDirectory data, CopyMonitor watch, boolean readsLeader)
            throws IOException {
        this.config = config;
        this.own = own;
        this.data = data;
        this.watch = watch;
        principal = config.principal();
        final CellPin cell = CellPin.storedIn(data.path(), config.cellIdentity());
        final Login login = new Login(principal, identity -> {
            if (identity
                    != CellIdentity.NONE) { // a follower may not have replayed that far; CopySource compares its log
                cell.check(identity);
            }
        });
        PortCheck.checkUdp(own.host(), own.copiesPort());
        final int segmentLength = watch.source().segmentLength();
        runtime = new RuntimeDirectory("backup");
        MediaDriver launchedDriver = null;
        Archive launchedArchive = null;
        try {
            driver = launchedDriver = MediaDriver.launch(
                    EmbeddedDriver.context(runtime).sharedIdleStrategy(idle()).errorHandler(watch::onError));
            archive = launchedArchive = Archive.launch(archiveContext(segmentLength));
            backup = ClusterBackup.launch(backupContext(login, readsLeader));
            watch.watch(backup.context().aeron().countersReader());
        } catch (RuntimeException e) {
            CloseHelper.quietCloseAll(launchedArchive, launchedDriver, runtime);
            throw e;
        }
    }

    private static IdleStrategy idle() {
        return new BackoffIdleStrategy(1, 1, 50_000, LONGEST_SLEEP_NS);
    }

    private String anyPort() {
        return own.host() + ":0";
    }

    private AeronArchive.Context remoteArchive() {
        return new AeronArchive.Context()
                .controlRequestChannel("aeron:udp?term-length=64k")
                .controlResponseChannel("aeron:udp?term-length=64k|endpoint=" + anyPort())
                .credentialsSupplier(new Login(principal))
                .messageTimeoutNs(ANSWER_NS);
    }

    private Archive.Context archiveContext(int segmentLength) {
        return new Archive.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .epochClock(ProcessClock::epochMs)
                .archiveDir(data.archive())
                .markFileDir(runtime.file("archive-mark"))
                .controlChannelEnabled(false)
                .localControlChannel(Node.LOCAL_CONTROL)
                .archiveClientContext(remoteArchive())
                .replicationChannel("aeron:udp?endpoint=" + anyPort())
                .recordingEventsEnabled(false)
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(LiveCopy::idle)
                .segmentFileLength(segmentLength)
                .fileSyncLevel(FORCED)
                .catalogFileSyncLevel(FORCED)
                .lowStorageSpaceThreshold(Node.LEAST_SPACE)
                .recordChecksum(Checksums.crc32c())
                .errorHandler(watch::onError);
    }

    private ClusterBackup.Context backupContext(Login login, boolean readsLeader) {
        final MemberAddresses members = config.members();
        return new ClusterBackup.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .epochClock(ProcessClock::epochMs)
                .clusterDir(data.cluster())
                .markFileDir(runtime.file("cluster-mark"))
                .archiveContext(Node.localArchive(driver.aeronDirectoryName()))
                .clusterArchiveContext(remoteArchive())
                .clusterConsensusEndpoints(members.addresses().stream()
                        .map(MemberAddresses.Address::consensus)
                        .collect(Collectors.joining(",")))
                .consensusChannel("aeron:udp?term-length=64k|endpoint=" + own.host() + ":" + own.copiesPort())
                .catchupChannel("aeron:udp?alias=backup")
                .catchupEndpoint(anyPort())
                // A leader reads its archive on the thread that commits.
                .sourceType(
                        readsLeader
                                ? ClusterBackup.SourceType.LEADER
                                : members.count() > 1
                                        ? ClusterBackup.SourceType.FOLLOWER
                                        : ClusterBackup.SourceType.ANY)
                .credentialsSupplier(login)
                .clusterBackupIntervalNs(ASK_EVERY_NS)
                .clusterBackupResponseTimeoutNs(ANSWER_NS)
                .clusterBackupCoolDownIntervalNs(COOL_DOWN_NS)
                .idleStrategySupplier(LiveCopy::idle)
                .eventsListener(watch)
                .terminationHook(watch::onEnd)
                .errorHandler(watch::onError);
    }

    void fetchAttachments(Consumer<String> problems) {
        Attachments.fetch(config, principal, data.path(), problems);
    }

    /** Whether its thread goes round, also where no member answers. */
    boolean isAlive() {
        return ProcessClock.epochMs() - backup.context().clusterMarkFile().activityTimestampVolatile()
                < STANDS_STILL_MS;
    }

    /** Another client of its archive, to be closed by the caller. */
    AeronArchive connectToArchive() {
        return AeronArchive.connect(
                Node.localArchive(driver.aeronDirectoryName()).idleStrategy(new SleepingMillisIdleStrategy()));
    }

    @Override
    public void close() {
        watch.onClose();
        CloseHelper.quietCloseAll(backup, archive, driver, runtime);
    }
}
