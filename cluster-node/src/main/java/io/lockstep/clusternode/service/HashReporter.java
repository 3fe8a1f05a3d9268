package io.lockstep.clusternode.service;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.Cluster;
import io.aeron.exceptions.AeronException;
import io.aeron.security.CredentialsSupplier;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.NodeState;
import io.lockstep.codecs.log.DiskReportEncoder;
import io.lockstep.codecs.log.LogLossReportEncoder;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.StateReportEncoder;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import io.lockstep.statemachine.wire.EngineHost;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits this member's state hash at each checkpoint through the log, so that all members can compare. A lost report is
 * harmless, because the hashes are chained.
 */
public final class HashReporter implements EngineHost.CheckpointListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HashReporter.class);
    private static final int QUEUE = 256;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long KEEP_ALIVE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** With a session there is little to do but to wait for the next checkpoint, which wakes it. */
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Checkpoints closer together than this wake no thread: their reports leave together after the next rest. */
    private static final long FREQUENT_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Replayed checkpoints are not reported. After the catch-up, an old time may only mean that the leader's clock is behind. */
    private static final long TOO_OLD_NS = TimeUnit.SECONDS.toNanos(5);

    private record Checkpoint(long position, long hash) {}

    /** Members compare no hash at position 0. */
    private static final Checkpoint NO_CHECKPOINT = new Checkpoint(0, 0);

    private final NodeConfig config;

    private final OneToOneConcurrentArrayQueue<Checkpoint> checkpoints = new OneToOneConcurrentArrayQueue<>(QUEUE);
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
    private final NodeState state;
    private volatile DiskSpace disk = DiskSpace.ENOUGH;
    private volatile @Nullable Thread thread;
    private volatile boolean running = true;
    private long previousCheckpointNs;

    public HashReporter(NodeConfig config, NodeState state) {
        this.state = state;
        this.config = config;
    }

    public void start(String aeronDirectory, CredentialsSupplier login) {
        final Thread started = new Thread(() -> run(aeronDirectory, login), "hash-reporter");
        started.setDaemon(true);
        started.start();
        thread = started;
    }

    /** How much room this member has: told until the log knows it. */
    public void disk(DiskSpace space) {
        disk = space;
    }

    /** On the engine's thread. */
    @Override
    public void onCheckpoint(long position, long timeNs, long hash) {
        if (state.isCaughtUp() || ProcessClock.epochNs() - timeNs < TOO_OLD_NS) {
            checkpoints.offer(new Checkpoint(position, hash));
            if (timeNs - previousCheckpointNs >= FREQUENT_NS) {
                LockSupport.unpark(thread);
            }
            previousCheckpointNs = timeNs;
        }
    }

    /** Polls, and never waits within Aeron: a member that stops must not wait for a cluster that does not answer. */
    private void run(String aeronDirectory, CredentialsSupplier login) {
        while (running) {
            try (Aeron aeron = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(aeronDirectory)
                    .epochClock(ProcessClock::epochMs)
                    .clientName("member-" + config.id())
                    .useConductorAgentInvoker(true)
                    .errorHandler(error -> LOG.debug("aeron: {}", error.toString())))) {
                while (running && !aeron.isClosed()) {
                    session(aeron, login);
                    if (running) {
                        LockSupport.parkNanos(RETRY_NS);
                    }
                }
            } catch (AeronException e) {
                LOG.warn("hash reports are interrupted: {}", e.toString());
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    private void session(Aeron aeron, CredentialsSupplier login) {
        try (AeronCluster.AsyncConnect connect =
                AeronCluster.asyncConnect(context(aeron).credentialsSupplier(login))) {
            AeronCluster cluster = null;
            while (running && cluster == null) {
                pause(aeron, SLEEP_NS);
                cluster = connect.poll();
            }
            if (cluster != null) {
                try (AeronCluster connected = cluster) {
                    report(aeron, connected);
                }
            }
        } catch (AeronException e) {
            LOG.debug("not connected: {}", e.toString());
        }
    }

    private static void pause(Aeron aeron, long lengthNs) {
        aeron.conductorAgentInvoker().invoke();
        LockSupport.parkNanos(lengthNs);
    }

    private AeronCluster.Context context(Aeron aeron) {
        return new AeronCluster.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .ingressChannel("aeron:udp?term-length=64k")
                .ingressEndpoints(config.members().ingressEndpoints())
                .egressChannel("aeron:udp?term-length=64k|endpoint="
                        + config.members().get(config.id()).host() + ":0");
    }

    private void report(Aeron aeron, AeronCluster cluster) {
        long keepAliveNs = System.nanoTime();
        long diskNs = keepAliveNs - RETRY_NS;
        long logLossNs = diskNs;
        while (running && !cluster.isClosed()) {
            cluster.pollEgress();
            final @Nullable Checkpoint checkpoint = checkpoints.peek();
            if (checkpoint != null && offer(cluster, checkpoint)) {
                checkpoints.poll();
                continue;
            }
            if (state.logLoss().isArmed() && System.nanoTime() - logLossNs > RETRY_NS) {
                logLossNs = System.nanoTime();
                offerLogLoss(cluster);
            }
            if (state.isDiskNews(disk) && System.nanoTime() - diskNs > RETRY_NS) {
                diskNs = System.nanoTime();
                offerDisk(cluster);
            }
            if (System.nanoTime() - keepAliveNs > KEEP_ALIVE_NS) {
                keepAliveNs = System.nanoTime();
                cluster.sendKeepAlive();
            }
            pause(aeron, REST_NS);
        }
    }

    private boolean offer(AeronCluster cluster, Checkpoint checkpoint) {
        final StateReportEncoder report = new StateReportEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .memberId(config.id())
                .position(checkpoint.position())
                .hash(checkpoint.hash())
                .newestLevel(Levels.NEWEST);
        return cluster.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + report.encodedLength()) > 0;
    }

    /** A log from an older release does not know yet that the members understand the report, so each announces its level first. */
    private void offerLogLoss(AeronCluster cluster) {
        if (!state.logLoss().isReportDue()) {
            offer(cluster, NO_CHECKPOINT);
        } else if (state.role() == Cluster.Role.LEADER) {
            final LogLossReportEncoder report = new LogLossReportEncoder()
                    .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .memberId(config.id());
            cluster.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + report.encodedLength());
        }
    }

    private void offerDisk(AeronCluster cluster) {
        final DiskReportEncoder report = new DiskReportEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .memberId(config.id())
                .space((short) disk.ordinal());
        cluster.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + report.encodedLength());
    }

    @Override
    public void close() {
        running = false;
        final Thread started = thread;
        if (started != null) {
            LockSupport.unpark(started);
            CloseHelper.quietClose(() -> started.join(TimeUnit.SECONDS.toMillis(2)));
        }
    }
}
