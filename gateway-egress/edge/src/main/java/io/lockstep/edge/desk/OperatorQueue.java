package io.lockstep.edge.desk;

import io.lockstep.commands.input.LogInput;
import io.lockstep.commands.session.CommandSender;
import io.lockstep.commands.session.Gate;
import io.lockstep.commands.session.SendResult;
import io.lockstep.edge.view.Outcomes;
import io.lockstep.edge.view.Outcomes.Outcome;
import io.lockstep.edge.view.Replica;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends one operator's inputs in order, on its own thread. The session is opened on demand, and closed when it has been idle. */
final class OperatorQueue implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorQueue.class);

    /** An input that could not be sent by then is dropped, so that no stale order is sent when an outage ends. */
    private static final long SEND_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long KEEP_ALIVE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private record Pending(long writerId, LogInput input, boolean isUrgent, long deadlineNs) {}

    private final String principal;
    private final CommandSender sender;
    private final int sourceId;
    private final Outcomes outcomes;
    private final Replica replica;
    private final LinkedBlockingQueue<Pending> queue = new LinkedBlockingQueue<>();
    private final Thread thread;
    private boolean isAheadOfReplica;
    private long usedNs;
    private volatile boolean running = true;

    OperatorQueue(String principal, CommandSender sender, int sourceId, Outcomes outcomes, Replica replica) {
        this.principal = principal;
        this.sender = sender;
        this.sourceId = sourceId;
        this.outcomes = outcomes;
        this.replica = replica;
        thread = Thread.ofPlatform().daemon().name("desk-" + principal).start(this::run);
    }

    void add(long writerId, LogInput input, boolean isUrgent) {
        queue.add(new Pending(writerId, input, isUrgent, System.nanoTime() + SEND_TIMEOUT_NS));
    }

    private void run() {
        while (running) {
            try {
                final Pending next = queue.poll(sender.hasSession() ? KEEP_ALIVE_NS : IDLE_NS, TimeUnit.NANOSECONDS);
                if (next != null) {
                    send(next);
                } else if (System.nanoTime() - usedNs > IDLE_NS) {
                    sender.disconnect();
                } else {
                    sender.poll();
                }
            } catch (InterruptedException e) {
                break;
            } catch (RuntimeException e) {
                LOG.warn(
                        "the cluster session of {} failed, and is reopened for the next command: {}",
                        principal,
                        e.toString());
                sender.disconnect();
            }
        }
        sender.close();
    }

    private void send(Pending pending) {
        if (outcomes.of(pending.writerId()).isDone()) {
            return;
        }
        final SendResult result =
                sender.send(pending.writerId(), pending.input(), pending.deadlineNs(), last -> check(pending, last));
        usedNs = System.nanoTime();
        if (result instanceof SendResult.Answered answer && isAheadOfReplica) {
            // The replica would report this outcome much later.
            outcomes.onAnswer(
                    pending.writerId(), new Outcome(0, answer.reason(), answer.changeId(), answer.firstOrderId()));
        } else if (result instanceof SendResult.NotSent) {
            LOG.warn("a command of {} was dropped, because it could not be sent within 10 s", principal);
        } else if (result instanceof SendResult.Unknown) {
            LOG.warn("a command of {} timed out: it may or may not be executed", principal);
        }
    }

    /** An earlier attempt at the same command can be ruled out only when the replica has read all inputs of this source. */
    private Gate.Decision check(Pending pending, long lastSequence) {
        isAheadOfReplica = replica.ask(host -> host.state().sources().lastSequence(sourceId)) < lastSequence;
        if (outcomes.of(pending.writerId()).isDone()) {
            return Gate.Decision.SKIP;
        }
        return isAheadOfReplica && !pending.isUrgent() ? Gate.Decision.WAIT : Gate.Decision.SEND;
    }

    @Override
    public void close() {
        running = false;
        thread.interrupt();
        CloseHelper.quietClose(() -> thread.join(TimeUnit.SECONDS.toMillis(2)));
    }
}
