package io.lockstep.firmrisk;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.firmrisk.budget.BudgetKeeper;
import io.lockstep.firmrisk.budget.CellView;
import io.lockstep.firmrisk.budget.FirmPolicy;
import io.lockstep.gatewayegress.observer.ObservedLog;
import io.lockstep.gatewayegress.observer.Observer;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.ClusterLink;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.budget.Grant;
import io.lockstep.statemachine.wire.BudgetMessages;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.strategies.KeptStrategies;
import io.lockstep.strategies.StrategyFolder;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows one cell's log, and sends it grants. */
final class CellConnection implements ClusterLink.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CellConnection.class);
    private static final long RESTART_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long VIEW_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final String name;
    private final long lifetimeNs;
    private final ClusterLink link;
    private final Supplier<Observer> observers;
    private final AtomicReference<@Nullable CellView> latest = new AtomicReference<>();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LogWriter.MAX_MESSAGE_LENGTH]);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private Observer observer;
    private long restartedNs = System.nanoTime();
    private volatile FirmPolicy policy;
    private volatile boolean hasFailed;
    private RejectReason lastRejection = RejectReason.NONE;

    CellConnection(RiskConfig.Cell cell, FirmPolicy policy, RuntimeDirectory runtime, String aeronDirectory)
            throws IOException {
        name = cell.name();
        this.policy = policy;
        lifetimeNs = policy.lifetimeNs();
        final Principals.Principal principal = cell.principals().read().require(cell.principal());
        final StrategyFolder strategies = new StrategyFolder(
                cell.strategies(),
                new KeptStrategies(runtime.file("kept-" + name).toPath()),
                LOG::warn);
        link = new ClusterLink(cell.cluster(), principal, aeronDirectory, this);
        observers = () -> new Observer(
                new ObservedLog(cell.cluster(), principal, Long.MAX_VALUE),
                aeronDirectory,
                strategies,
                (_, _, _, _) -> {},
                (_, _, _) -> {},
                new Viewer(),
                new SleepingMillisIdleStrategy(20));
        observer = observers.get();
    }

    /** Takes a view only at the end of the log, so that a replay of its past is not mistaken for the present. */
    private final class Viewer implements Observer.Listener {
        private long viewedNs;

        @Override
        public void onCaughtUp(EngineHost host) {
            if (host.state().clock().nowNs() - viewedNs >= VIEW_NS) {
                viewedNs = host.state().clock().nowNs();
                latest.set(new CellView(host.state(), policy.currency(), policy.limits()));
            }
        }

        @Override
        public void onNewTerm(long position, long timeNs, long termId, int leaderMemberId) {}

        @Override
        public void onFailure(Throwable failure) {
            LOG.error("cannot follow the cell {}: restarting at its latest snapshot", name, failure);
            hasFailed = true;
        }
    }

    int poll(BudgetKeeper keeper, long nowNs) {
        policy = keeper.policy();
        if (hasFailed && System.nanoTime() - restartedNs > RESTART_NS) {
            observer.close();
            hasFailed = false;
            restartedNs = System.nanoTime();
            observer = observers.get();
        }
        final CellView view = latest.getAndSet(null);
        if (view != null) {
            keeper.onCell(name, view, nowNs);
        }
        return link.poll(ProcessClock.epochNs());
    }

    /** A grant that the cluster does not take is dropped: the next one follows soon. */
    void send(long previousSerial, Grant grant) {
        link.offer(buffer, 0, BudgetMessages.encode(buffer, previousSerial, lifetimeNs, grant));
    }

    @Override
    public void onMessage(DirectBuffer message, int offset, int length) {
        if (header.wrap(message, offset).templateId() == InputRejectedDecoder.TEMPLATE_ID) {
            final RejectReason reason = new InputRejectedDecoder()
                    .wrapAndApplyHeader(message, offset, header)
                    .reason();
            if (reason != RejectReason.OUT_OF_SEQUENCE && reason != lastRejection) {
                lastRejection = reason;
                LOG.warn("the cell {} rejects its budget: {}", name, reason);
            }
        }
    }

    @Override
    public void onSessionOpened() {}

    @Override
    public void onSessionLost() {}

    @Override
    public void onNewLeader(int memberId) {}

    @Override
    public void close() {
        CloseHelper.quietCloseAll(observer, link);
    }
}
