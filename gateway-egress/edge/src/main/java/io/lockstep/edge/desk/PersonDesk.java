package io.lockstep.edge.desk;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.edge.view.Outcomes;
import io.lockstep.edge.view.Outcomes.Outcome;
import io.lockstep.edge.view.Replica;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.ClusterLink;
import io.lockstep.process.log.LogWriter;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One person's session with the cluster, opened when there is something to say and closed when there was nothing for a while. One
 * command after the other, each by a writer of its own: so a command that is said again, even by another process after a crash, is
 * recognised by the engine and not carried out twice.
 */
final class PersonDesk implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PersonDesk.class);
    private static final int WINDOW = 8 * 1024;

    /** What could not be said by then is dropped: nobody wants an order to be sent when an outage ends. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long KEEP_ALIVE_MS = 10;

    private record Said(long writerId, Command command, long untilNs) {}

    private final ClusterAddress cluster;
    private final Principals.Principal principal;
    private final String aeronDirectory;
    private final int sourceId;
    private final Outcomes outcomes;
    private final Replica replica;
    private final LinkedBlockingQueue<Said> queue = new LinkedBlockingQueue<>();
    private final Thread thread;
    private @Nullable ClusterLink link;
    private @Nullable LogWriter writer;
    private boolean mustRepeat;
    private RejectReason refused = RejectReason.NONE;
    private long usedNs;
    private volatile boolean running = true;

    PersonDesk(
            ClusterAddress cluster,
            Principals.Principal principal,
            String aeronDirectory,
            int sourceId,
            Outcomes outcomes,
            Replica replica) {
        this.cluster = cluster;
        this.principal = principal;
        this.aeronDirectory = aeronDirectory;
        this.sourceId = sourceId;
        this.outcomes = outcomes;
        this.replica = replica;
        thread = new Thread(this::run, "desk-" + principal.name());
        thread.setDaemon(true);
        thread.start();
    }

    void say(long writerId, Command command) {
        queue.add(new Said(writerId, command, System.nanoTime() + PATIENCE_NS));
    }

    private void run() {
        while (running) {
            try {
                final Said next = queue.poll(link == null ? IDLE_NS : KEEP_ALIVE_MS * 1_000_000, TimeUnit.NANOSECONDS);
                if (next != null) {
                    carryOut(next);
                } else if (link != null) {
                    keepAlive(link);
                }
            } catch (InterruptedException e) {
                break;
            } catch (RuntimeException e) {
                LOG.warn("the session of {} ended: {}", principal.name(), e.toString());
                hangUp();
            }
        }
        hangUp();
    }

    private void keepAlive(ClusterLink open) {
        open.poll(ProcessClock.epochNs());
        if (System.nanoTime() - usedNs > IDLE_NS) {
            hangUp();
        }
    }

    private void hangUp() {
        CloseHelper.quietClose(link);
        link = null;
        writer = null;
    }

    private void carryOut(Said said) {
        if (outcomes.of(said.writerId()).isDone() || System.nanoTime() > said.untilNs()) {
            return;
        }
        final LogWriter own = new LogWriter(sourceId, said.writerId(), WINDOW, (sequence, reason, changeId) -> {
            mustRepeat |= reason == RejectReason.NUMBER_TAKEN; // by another edge that speaks as the same source
            refused = reason;
        });
        writer = own;
        final ClusterLink open = open();
        if (open.isConnected()) {
            own.onSessionOpened(ProcessClock.epochNs());
        }
        mustRepeat = true;
        boolean isAhead = false;
        long sequence = Long.MAX_VALUE;
        while (running && (mustRepeat || own.acknowledged() < sequence)) {
            if (System.nanoTime() > said.untilNs()) {
                LOG.warn("a command of {} timed out: it may or may not be executed", principal.name());
                hangUp(); // what comes late belongs to nobody
                return;
            }
            final long nowNs = ProcessClock.epochNs();
            open.poll(nowNs);
            if (mustRepeat && own.hasRoom(1) && (said.command().isUrgent() || hasReadAllBefore(own))) {
                if (outcomes.of(said.writerId()).isDone()) {
                    break;
                }
                isAhead = !hasReadAllBefore(own);
                mustRepeat = false;
                refused = RejectReason.NONE;
                sequence = own.commit(said.command().write(own));
            }
            own.poll(nowNs, open);
            LockSupport.parkNanos(PAUSE_NS);
        }
        usedNs = System.nanoTime();
        if (isAhead && running) {
            outcomes.onAnswer(said.writerId(), Outcome.asAnswered(refused)); // the log would tell it much later
        }
    }

    /**
     * Whether the replica has read all that the log has of this source. Only then it is known whether the same command is among
     * it, from a try that had no answer.
     */
    private boolean hasReadAllBefore(LogWriter own) {
        return replica.ask(host -> host.state().sources().lastSequence(sourceId)) >= own.lastSequence();
    }

    private ClusterLink open() {
        if (link == null) {
            link = new ClusterLink(cluster, principal, aeronDirectory, new Listener());
        }
        return link;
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
            if (writer != null) {
                writer.onMessage(ProcessClock.epochNs(), buffer, offset);
            }
        }
    }

    @Override
    public void close() {
        running = false;
        thread.interrupt();
        CloseHelper.quietClose(() -> thread.join(TimeUnit.SECONDS.toMillis(2)));
    }
}
