package io.lockstep.clusternode.service;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.ImageFragmentAssembler;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusterTerminationException;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.lockstep.clusternode.NodeState;
import io.lockstep.clusternode.monitoring.AlertLog;
import io.lockstep.clusternode.monitoring.RejectionCounters;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.InputBatch;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.CorruptSnapshotException;
import io.lockstep.statemachine.wire.DivergenceException;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import io.lockstep.strategies.MissingStrategyError;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentTerminationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The engine as a clustered service. Each callback passes its event to the engine, and fail-stops the member on any exception:
 * Aeron would otherwise continue after a partly applied message.
 */
public final class EngineService implements ClusteredService {
    private final int memberId;
    private final StrategyFactory strategies;
    private final EngineHost.CheckpointListener checkpoints;
    private final NodeState nodeState;
    private final FeedControl feeds;
    private Predicate<byte[]> isRevoked = _ -> false;
    private long revocationCheckNs;
    private final HeartbeatTimer heartbeat = new HeartbeatTimer();
    private final long startedNs = ProcessClock.epochNs();
    private @Nullable Cluster cluster;
    private @Nullable EngineHost host;
    private @Nullable AlertLog alerts;

    /** @param nodeState where the member's threads see how the engine is */
    public EngineService(
            int memberId, StrategyFactory strategies, EngineHost.CheckpointListener checkpoints, NodeState nodeState) {
        this.memberId = memberId;
        this.strategies = strategies;
        this.checkpoints = checkpoints;
        this.nodeState = nodeState;
        feeds = new FeedControl(nodeState);
        nodeState.awaitFirstTerm();
    }

    /** While this member leads, it closes the sessions of revoked secrets. To be called before the service starts. */
    public EngineService closing(Predicate<byte[]> isRevokedPrincipal) {
        isRevoked = isRevokedPrincipal;
        return this;
    }

    @Override
    public void onStart(Cluster startedCluster, @Nullable Image snapshotImage) {
        cluster = startedCluster;
        guard(() -> {
            final AlertLog alertLog = new AlertLog(
                    new RejectionCounters(new EgressPublisher(startedCluster, nodeState), nodeState.refusals()),
                    LoggerFactory.getLogger(AlertLog.class));
            alerts = alertLog;
            final EngineHost engine =
                    new EngineHost(strategies, alertLog, new HashGuard(memberId, ProcessClock.epochNs()), checkpoints);
            if (snapshotImage != null) {
                load(startedCluster, engine, snapshotImage);
                nodeState.identified(engine.cellIdentity());
            }
            engine.state().strategies().calls().watch(nodeState.entryMarker());
            host = engine;
            nodeState.started(startedCluster::logPosition);
        });
    }

    @Override
    public void onSessionOpen(ClientSession session, long timestamp) {
        input(timestamp, () -> {
            heartbeat.begin();
            host().onSessionOpened(cluster().logPosition(), timestamp, session.id(), session.encodedPrincipal());
            if (nodeState.awaitsChosenIdentity()) {
                identifyCell(timestamp);
            }
        });
    }

    @Override
    public void onSessionClose(ClientSession session, long timestamp, CloseReason closeReason) {
        input(timestamp, () -> host().onSessionClosed(cluster().logPosition(), timestamp, session.id()));
    }

    @Override
    public void onSessionMessage(
            @Nullable ClientSession session,
            long timestamp,
            DirectBuffer buffer,
            int offset,
            int length,
            Header header) {
        if (session == null) {
            nodeState.reached(header.position());
            return;
        }
        try {
            final EngineHost engine = host();
            endReplayAt(timestamp);
            final int batched = InputBatch.count(buffer, offset, length);
            if (batched == 0) {
                apply(header.position(), timestamp, session.id(), buffer, offset, length);
            }
            int input = offset + InputBatch.FIRST;
            for (int later = batched - 1; later >= 0; later--) {
                apply(
                        header.position() - later,
                        timestamp,
                        session.id(),
                        buffer,
                        input,
                        InputBatch.lengthAt(buffer, input));
                input = InputBatch.next(buffer, input);
            }
            feeds.onMessage(cluster(), engine.state(), timestamp, buffer, offset, length);
            planHeartbeat(timestamp);
            nodeState.applied(engine);
        } catch (Throwable t) {
            throw failStop(t);
        }
    }

    private void apply(long position, long timestamp, long sessionId, DirectBuffer buffer, int offset, int length) {
        nodeState.entryMarker().begin(position, timestamp);
        host().onMessage(position, timestamp, sessionId, buffer, offset, length);
        nodeState.entryMarker().finish();
        if (nodeState.logLoss().isArmed() && (isLeader() || (timestamp >= startedNs && nodeState.isCaughtUp()))) {
            nodeState.logLoss().onNewInput(host().state(), sessionId, buffer, offset, length, isLeader());
        }
    }

    @Override
    public void onTimerEvent(long correlationId, long timestamp) {
        input(timestamp, () -> {
            if (correlationId == HeartbeatTimer.TIMER) {
                heartbeat.fired();
            }
            host().onTimer(cluster().logPosition(), timestamp);
            identifyCell(timestamp);
            closeRevokedSessions(timestamp);
            tellDisks(host().state());
            nodeState.level(host().state().levels().current());
            nodeState.logLoss().onTimer(host().state(), timestamp, isLeader());
            feeds.onTimer(cluster(), host().state(), timestamp);
        });
    }

    private void identifyCell(long timestamp) {
        host().identifyCell(timestamp);
        if (host().awaitsChosenIdentity()) {
            nodeState.awaitChosenIdentity();
        } else {
            nodeState.identified(host().cellIdentity());
        }
    }

    private void closeRevokedSessions(long timestamp) {
        if (timestamp < revocationCheckNs
                || cluster().role() != Cluster.Role.LEADER
                || host().cellIdentity() == CellIdentity.NONE) {
            return;
        }
        revocationCheckNs = timestamp + TimeUnit.SECONDS.toNanos(1);
        for (ClientSession session : cluster().clientSessions()) {
            if (!session.isClosing() && isRevoked.test(session.encodedPrincipal())) {
                session.close();
            }
        }
    }

    @Override
    public void onNewLeadershipTermEvent(
            long leadershipTermId,
            long logPosition,
            long timestamp,
            long termBaseLogPosition,
            int leaderMemberId,
            int logSessionId,
            TimeUnit timeUnit,
            int appVersion) {
        final EngineHost engine = host;
        if (engine != null) { // the newest behaviour level that the leader knows is its version for Aeron
            guard(() -> {
                engine.onNewTerm(leaderMemberId, appVersion);
                identifyCell(timestamp);
            });
        }
        nodeState.reached(logPosition);
    }

    /**
     * One that fails is not recorded, and shows in the metrics. Where the disk has no room for it the member ends: so none is asked for
     * then.
     */
    @Override
    public void onTakeSnapshot(ExclusivePublication publication) {
        try {
            SnapshotWriter.write(host(), heartbeat.isRunning(), (buffer, offset, length) -> {
                long result = publication.offer(buffer, offset, length);
                while (result < 0) {
                    if (result != Publication.BACK_PRESSURED && result != Publication.ADMIN_ACTION) {
                        throw new IllegalStateException("snapshot not written: " + Publication.errorString(result));
                    }
                    cluster().idleStrategy().idle();
                    result = publication.offer(buffer, offset, length);
                }
            });
        } catch (RuntimeException e) {
            nodeState.snapshotFailed();
            throw e;
        }
        nodeState.snapshotTaken();
    }

    @Override
    public int doBackgroundWork(long nowNs) {
        final EngineHost engine = host;
        if (engine != null && nodeState.failure() == null) {
            nodeState.serve(engine.state());
            if (alerts != null) {
                alerts.reviewStops();
            }
        }
        return 0;
    }

    /** An input is new if it is younger than this process. The second condition covers a leader whose clock is behind. */
    private void endReplayAt(long timestamp) {
        final AlertLog alertLog = alerts;
        if (alertLog != null && alertLog.isReplaying() && (timestamp >= startedNs || nodeState.isCaughtUp())) {
            alertLog.endReplay(host().state());
        }
    }

    @Override
    public void onRoleChange(Cluster.Role newRole) {
        nodeState.role(newRole);
    }

    @Override
    public void onTerminate(Cluster terminatedCluster) {
        nodeState.terminated();
    }

    private void load(Cluster startedCluster, EngineHost engine, Image image) {
        final SnapshotReader reader = new SnapshotReader(engine);
        final ImageFragmentAssembler assembler =
                new ImageFragmentAssembler((buffer, offset, length, header) -> reader.read(buffer, offset, length));
        while (!reader.isComplete()) {
            final int fragments = image.poll(assembler, 20);
            if (fragments == 0 && (image.isClosed() || image.isEndOfStream())) {
                throw new CorruptSnapshotException("corrupt snapshot: its end marker is missing");
            }
            if (fragments == 0) {
                startedCluster.idleStrategy().idle();
            }
        }
        if (reader.heartbeatRunning()) {
            heartbeat.begin();
        }
    }

    /** What the log knows of the disks; a few times a second is enough. */
    private void tellDisks(EngineState state) {
        final boolean isToldOfDisks = state.levels().has(Behaviour.FULL_DISKS)
                && state.levels().isKnownToAll(Behaviour.FULL_DISKS.level())
                && state.levels().known(memberId) != 0;
        nodeState.disks(
                state.disks().ofMajority(), isToldOfDisks ? state.disks().of(memberId) : null);
    }

    private void input(long timestamp, Runnable input) {
        guard(() -> {
            endReplayAt(timestamp);
            nodeState.entryMarker().begin(cluster().logPosition(), timestamp);
            input.run();
            nodeState.entryMarker().finish();
            planHeartbeat(timestamp);
        });
    }

    private void planHeartbeat(long timestamp) {
        final long nextNs = heartbeat.plan(timestamp, host().nextDueNs());
        while (nextNs != HeartbeatTimer.NO_CHANGE && !cluster().scheduleTimer(HeartbeatTimer.TIMER, nextNs)) {
            cluster().idleStrategy().idle();
        }
    }

    private void guard(Runnable event) {
        try {
            event.run();
            nodeState.applied(host());
        } catch (Throwable t) {
            throw failStop(t);
        }
    }

    private RuntimeException failStop(Throwable t) {
        if (t instanceof AgentTerminationException end) {
            return end; // the member is closed while the engine waits
        }
        if (t instanceof MissingStrategyError || t instanceof DivergenceException) {
            nodeState.entryMarker().abandon();
        }
        nodeState.failed(t);
        return new ClusterTerminationException(false);
    }

    private boolean isLeader() {
        return cluster().role() == Cluster.Role.LEADER;
    }

    private Cluster cluster() {
        if (cluster == null) {
            throw new IllegalStateException(
                    "internal error: the engine service is used before the cluster has started it");
        }
        return cluster;
    }

    private EngineHost host() {
        if (host == null) {
            throw new IllegalStateException(
                    "internal error: the engine service is used before the cluster has started it");
        }
        return host;
    }
}
