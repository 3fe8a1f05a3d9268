package io.lockstep.clusternode;

import io.aeron.cluster.service.Cluster;
import io.lockstep.clusternode.monitoring.BotSampler;
import io.lockstep.clusternode.monitoring.RejectionCounters;
import io.lockstep.clusternode.monitoring.TradingMetrics;
import io.lockstep.clusternode.repair.Suspects;
import io.lockstep.clusternode.service.LogLossGuard;
import io.lockstep.clusternode.storage.EntryMarker;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.process.log.DeployedBots;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import io.lockstep.statemachine.wire.EngineHost;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** State that the engine's thread publishes to the member's other threads. Only the engine's thread writes it. */
public final class NodeState {
    private final AtomicLong egressDropped = new AtomicLong();
    private final AtomicLongArray refusals = RejectionCounters.newCounts();
    private final AtomicLong position = new AtomicLong();
    private final AtomicLong reached = new AtomicLong();
    private final AtomicLong inputCount = new AtomicLong();
    private final AtomicLong hash = new AtomicLong();
    private final AtomicLong openOrders = new AtomicLong();
    private final AtomicLong agreed = new AtomicLong();
    private final AtomicLong contradicted = new AtomicLong();
    private final AtomicLong snapshots = new AtomicLong();
    private final AtomicLong failedSnapshots = new AtomicLong();
    private volatile Cluster.Role role = Cluster.Role.FOLLOWER;
    private volatile DiskSpace diskOfCell = DiskSpace.ENOUGH;
    private volatile @Nullable DiskSpace diskHeard;
    private final TradingMetrics tradingMetrics = new TradingMetrics();
    private final BotSampler bots = new BotSampler();
    private final LogLossGuard logLoss = new LogLossGuard();
    private final EntryMarker entryMarker = new EntryMarker();
    private final Suspects suspects = new Suspects();
    private boolean hasResponded;
    private volatile LongSupplier entryPosition = () -> Long.MAX_VALUE;
    private volatile boolean caughtUp;
    private volatile int level;
    private volatile long priceBudget;
    private volatile boolean admitsFeeds = true;
    private volatile long cellIdentity = CellIdentity.NONE;
    private volatile boolean awaitsFirstTerm;
    private volatile boolean awaitsChosenIdentity;
    private volatile boolean terminated;
    private volatile @Nullable Throwable failure;

    public void applied(EngineHost engine) {
        position.lazySet(engine.position());
        reached(engine.position());
        inputCount.lazySet(engine.inputCount());
        hash.lazySet(engine.hash());
        openOrders.lazySet(engine.state().orders().openCount());
        agreed.lazySet(engine.guard().agreed());
        contradicted.lazySet(engine.guard().contradicted());
    }

    /**
     * What the engine knows of the disks.
     *
     * @param heard of this member's; null where its level has no use for it
     */
    public void disks(DiskSpace ofCell, @Nullable DiskSpace heard) {
        if (ofCell != diskOfCell) {
            diskOfCell = ofCell;
        }
        if (heard != diskHeard) {
            diskHeard = heard;
        }
    }

    public void level(int behaviourLevel) {
        level = behaviourLevel;
    }

    /** The cell's behaviour level; 0 until the first timer entry. */
    public int level() {
        return level;
    }

    /** Called by the maintenance thread. */
    public void priceBudget(long bytes) {
        priceBudget = bytes;
    }

    /** The number of bytes by which the log may grow on nearly full disks before the feeds are disconnected. */
    public long priceBudget() {
        return priceBudget;
    }

    public void admitFeeds(boolean admits) {
        admitsFeeds = admits;
    }

    public boolean admitsFeeds() {
        return admitsFeeds;
    }

    /** What most members have. */
    public DiskSpace diskOfCell() {
        return diskOfCell;
    }

    /** Whether the log does not know yet that this member's disk is so. */
    public boolean isDiskNews(DiskSpace space) {
        final DiskSpace heard = diskHeard;
        return heard != null && heard != space;
    }

    public void reached(long newPosition) {
        reached.lazySet(newPosition);
    }

    /** Called by the watchdog, not by the engine's thread. */
    public void caughtUp() {
        caughtUp = true;
    }

    /** Whether the member has joined the cluster and applied what was committed then. */
    public boolean isCaughtUp() {
        return caughtUp;
    }

    public TradingMetrics tradingMetrics() {
        return tradingMetrics;
    }

    public DeployedBots deployedBots() {
        return bots.sample();
    }

    /** Responds to the status server's requests, on the engine's thread. */
    public void serve(EngineState engine) {
        tradingMetrics.serve(engine);
        bots.serve(engine, cellIdentity(), caughtUp && role == Cluster.Role.LEADER);
    }

    public void role(Cluster.Role newRole) {
        role = newRole;
    }

    /** Until the next call of {@link #identified}, the cell may have an identity that this member does not know. */
    public void awaitFirstTerm() {
        awaitsFirstTerm = true;
    }

    public boolean awaitsFirstTerm() {
        return awaitsFirstTerm;
    }

    public void identified(long identity) {
        cellIdentity = identity;
        awaitsChosenIdentity = false;
        awaitsFirstTerm = false;
    }

    /** The first term has begun, and the first session must bring the identity that was chosen in advance. */
    public void awaitChosenIdentity() {
        awaitsChosenIdentity = true;
        awaitsFirstTerm = false;
    }

    public boolean awaitsChosenIdentity() {
        return awaitsChosenIdentity;
    }

    public long cellIdentity() {
        return cellIdentity;
    }

    public EntryMarker entryMarker() {
        return entryMarker;
    }

    public Suspects suspects() {
        return suspects;
    }

    public LogLossGuard logLoss() {
        return logLoss;
    }

    /** Called when the engine has loaded its snapshot, before the first log entry. */
    public void started(LongSupplier logPosition) {
        entryPosition = logPosition;
    }

    /** Position of the log entry in progress, for the engine's thread only; {@link Long#MAX_VALUE} until the engine has started. */
    long entryPosition() {
        return entryPosition.getAsLong();
    }

    public void snapshotTaken() {
        snapshots.incrementAndGet();
    }

    public void snapshotFailed() {
        failedSnapshots.incrementAndGet();
    }

    public void terminated() {
        terminated = true;
    }

    public void failed(Throwable t) {
        failure = t;
    }

    public void responded() {
        hasResponded = true;
    }

    /** Whether the engine has responded to a session since the previous call. Only for the engine's thread. */
    boolean takeResponded() {
        final boolean result = hasResponded;
        hasResponded = false;
        return result;
    }

    public AtomicLong egressDropped() {
        return egressDropped;
    }

    /** What the engine refused, by the number of the reason. */
    public AtomicLongArray refusals() {
        return refusals;
    }

    /** Of the log, just behind the last input applied. */
    public long position() {
        return position.get();
    }

    /** Of the log, just behind the last entry that its thread was given, whether the engine is told of it or not. */
    public long reached() {
        return reached.get();
    }

    public long inputCount() {
        return inputCount.get();
    }

    /** The hash chain at {@link #position}, or an input before it. */
    public long hash() {
        return hash.get();
    }

    public long openOrders() {
        return openOrders.get();
    }

    /** Members' reports that agreed with this member. */
    public long agreed() {
        return agreed.get();
    }

    /** Members' reports that did not. */
    public long contradicted() {
        return contradicted.get();
    }

    public long snapshots() {
        return snapshots.get();
    }

    public long failedSnapshots() {
        return failedSnapshots.get();
    }

    public Cluster.Role role() {
        return role;
    }

    public boolean isTerminated() {
        return terminated;
    }

    /** Why the member stopped itself; null while it did not. */
    public @Nullable Throwable failure() {
        return failure;
    }
}
