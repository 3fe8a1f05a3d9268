package io.lockstep.commands.session;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OrdersOpenedDecoder;
import io.lockstep.commands.input.LogInput;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.ClusterLink;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.RejectReason;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One principal's session with the cluster. It sends one input at a time, each under its own writer ID, which the log records. A
 * caller that derives this ID from an idempotency key can therefore recognise an input that was sent before, even by a process that
 * has crashed. Used by one thread.
 */
public final class CommandSender implements AutoCloseable {
    private static final int WINDOW = 8 * 1024;
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long NOT_COMMITTED = Long.MAX_VALUE;

    private final ClusterAddress cluster;
    private final Principals.Principal principal;
    private final String aeronDirectory;
    private final int sourceId;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrdersOpenedDecoder ordersOpened = new OrdersOpenedDecoder();
    private @Nullable ClusterLink link;
    private @Nullable LogWriter writer;
    private long sequence;
    private RejectReason reason = RejectReason.NONE;
    private long changeId;
    private long firstOrderId;
    private Runnable wakeDriver = () -> {};

    /** Connects when the first input is sent. */
    public CommandSender(ClusterAddress cluster, Principals.Principal principal, String aeronDirectory, int sourceId) {
        this.cluster = cluster;
        this.principal = principal;
        this.aeronDirectory = aeronDirectory;
        this.sourceId = sourceId;
    }

    /**
     * Sends an input and waits for the response. Nothing is sent after the deadline, or after the thread was interrupted.
     *
     * @param deadlineNs by {@link System#nanoTime}
     */
    public SendResult send(long writerId, LogInput input, long deadlineNs, Gate gate) {
        final LogWriter own = new LogWriter(sourceId, writerId, WINDOW, this::onRejection);
        writer = own;
        sequence = NOT_COMMITTED;
        final ClusterLink open = connect();
        if (open.isConnected()) {
            own.onSessionOpened(ProcessClock.epochNs());
        }
        while (own.acknowledged() < sequence) {
            if (System.nanoTime() - deadlineNs > 0 || Thread.currentThread().isInterrupted()) {
                disconnect(); // a late response must not be taken for the next input's
                return sequence == NOT_COMMITTED ? new SendResult.NotSent() : new SendResult.Unknown();
            }
            final long nowNs = ProcessClock.epochNs();
            open.poll(nowNs);
            final Gate.Decision decision =
                    sequence == NOT_COMMITTED && own.hasRoom(1) ? gate.check(own.lastSequence()) : Gate.Decision.WAIT;
            if (decision == Gate.Decision.SKIP) {
                return new SendResult.Skipped();
            } else if (decision == Gate.Decision.SEND) {
                commit(own, input);
            }
            own.poll(nowNs, open);
            wakeDriver.run();
            LockSupport.parkNanos(PAUSE_NS);
        }
        return reason == RejectReason.NUMBER_FORGOTTEN
                ? new SendResult.Unknown()
                : new SendResult.Answered(reason, changeId, firstOrderId);
    }

    /** For a media driver that sleeps until it is woken. */
    public CommandSender waking(Runnable wake) {
        wakeDriver = wake;
        return this;
    }

    private void commit(LogWriter own, LogInput input) {
        reason = RejectReason.NONE;
        changeId = 0;
        firstOrderId = 0;
        sequence = own.commit(input.encode(own::begin));
    }

    private void onRejection(long rejected, io.lockstep.codecs.outbox.RejectReason wireReason, long pendingChangeId) {
        if (rejected != sequence) {
            return;
        }
        reason = RejectReason.valueOf(wireReason.name());
        changeId = pendingChangeId;
        if (reason == RejectReason.NUMBER_TAKEN) {
            sequence = NOT_COMMITTED; // another process writes as the same source: pass the gate again, under the next
            // number
        }
    }

    private ClusterLink connect() {
        if (link == null) {
            link = new ClusterLink(cluster, principal, aeronDirectory, new Listener());
        }
        return link;
    }

    /** Whether a session is open, or being opened. */
    public boolean hasSession() {
        return link != null;
    }

    /** Keeps an open session alive; to be called at least once a second between inputs. */
    public void poll() {
        if (link != null) {
            link.poll(ProcessClock.epochNs());
        }
    }

    /** Closes the session. The next input opens a new one. */
    public void disconnect() {
        CloseHelper.quietClose(link);
        link = null;
        writer = null;
    }

    @Override
    public void close() {
        disconnect();
    }

    private final class Listener implements ClusterLink.Listener {
        @Override
        public void onSessionOpened() {
            if (writer != null) {
                writer.onSessionOpened(ProcessClock.epochNs());
            }
        }

        @Override
        public void onSessionLost() {
            if (writer != null) {
                writer.onSessionLost();
            }
        }

        @Override
        public void onNewLeader(int memberId) {
            if (writer != null) {
                writer.onNewLeader(ProcessClock.epochNs());
            }
        }

        @Override
        public void onMessage(DirectBuffer buffer, int offset, int length) {
            if (writer != null
                    && !writer.onMessage(ProcessClock.epochNs(), buffer, offset)
                    && header.wrap(buffer, offset).templateId() == OrdersOpenedDecoder.TEMPLATE_ID
                    && ordersOpened.wrapAndApplyHeader(buffer, offset, header).sequence() == sequence) {
                firstOrderId = ordersOpened.firstOrderId();
            }
        }
    }
}
