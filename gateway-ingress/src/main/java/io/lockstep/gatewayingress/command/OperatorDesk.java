package io.lockstep.gatewayingress.command;

import io.aeron.driver.MediaDriver;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.WriterId;
import io.lockstep.process.log.ClusterLink;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.process.log.LogReaders;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.session.Sources;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;

/**
 * An operator's session with the cluster. Each input is applied once, and is answered before the next is sent. Used by one
 * thread, which never waits longer than the timeout.
 */
public final class OperatorDesk implements Desk, AutoCloseable {
    private static final int WINDOW = 256 * 1024;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final OperatorConfig config;
    private final @Nullable RuntimeDirectory runtime;
    private final @Nullable MediaDriver driver;
    private final ClusterLink link;
    private final LogWriter writer;
    private final Map<Long, RejectReason> rejections = new HashMap<>();
    private final DirectoryReader told = new DirectoryReader();
    private @Nullable String snapshotAnswer;
    private long pendingChange;
    private long latest;

    /** @throws IOException if the cluster does not respond in time */
    public OperatorDesk(OperatorConfig config) throws IOException {
        this(config, null);
    }

    /**
     * Opens one of several sessions of a process.
     *
     * @param aeronDirectory of a media driver that outlives it; null is one of its own
     * @throws IOException if the cluster does not respond in time
     */
    public OperatorDesk(OperatorConfig config, @Nullable String aeronDirectory) throws IOException {
        this.config = config;
        final Principals.Principal principal = config.principals().read().require(config.principal());
        final long writerId = WriterId.draw();
        final String directory;
        if (aeronDirectory == null) {
            runtime = new RuntimeDirectory(String.format("operator-%x", writerId)); // one process may have several
            driver = EmbeddedDriver.launch(runtime); // apply makes thousands of round trips, one after the other
            directory = driver.aeronDirectoryName();
        } else {
            runtime = null;
            driver = null;
            directory = aeronDirectory;
        }
        final boolean isBot = principal.role() == Role.BOT;
        writer = new LogWriter(isBot ? Sources.BOTS : config.sourceId(), writerId, WINDOW, this::onRejection);
        link = new ClusterLink(config.cluster(), principal, directory, new Listener());
        link.allowLargeResponses();
        link.allowLapses();
        if (!await(writer::isStarted)) {
            close();
            throw new IOException("no response from the cluster at "
                    + config.cluster().members()
                    + " within the timeout. Check that its members are running, and that their principals file has the same secret for "
                    + config.principal()
                    + (isBot ? ". The role BOT also needs behaviour level " + Behaviour.BOT_PRINCIPALS.level() : ""));
        }
    }

    @Override
    public StrategyVersions versions() {
        return StrategyVersions.ask(config.cluster());
    }

    private void onRejection(long sequence, RejectReason reason, long changeId) {
        rejections.put(sequence, reason);
        if (changeId != 0) {
            pendingChange = changeId;
        }
    }

    private final class Listener implements ClusterLink.Listener {
        @Override
        public void onSessionOpened() {
            writer.onSessionOpened(ProcessClock.epochNs());
        }

        @Override
        public void onSessionLost() {
            writer.onSessionLost();
        }

        @Override
        public void onNewLeader(int memberId) {
            writer.onNewLeader(ProcessClock.epochNs());
        }

        @Override
        public void onSnapshotAnswer(boolean isTaken, String message) {
            snapshotAnswer = isTaken ? "" : message;
        }

        @Override
        public void onMessage(DirectBuffer buffer, int offset, int length) {
            if (!writer.onMessage(ProcessClock.epochNs(), buffer, offset)) {
                told.onMessage(buffer, offset);
            }
        }
    }

    @Override
    public long pendingChange() {
        return pendingChange;
    }

    @Override
    public <E extends MessageEncoderFlyweight> E begin(E encoder) {
        return writer.begin(encoder);
    }

    /**
     * Sends the message that was begun last, and waits for the response. If another process with the same source id has taken its
     * sequence number, it is sent again under the next one, until the timeout.
     *
     * @throws IOException if the outcome is unknown; the command may still be executed
     */
    @Override
    public RejectReason carryOut(MessageEncoderFlyweight encoder) throws IOException {
        final long untilNs = System.nanoTime() + config.timeoutNs();
        RejectReason reason = send(encoder);
        while (reason == RejectReason.NUMBER_TAKEN && System.nanoTime() < untilNs) {
            reason = send(encoder);
        }
        if (reason == RejectReason.NUMBER_FORGOTTEN) {
            throw new IOException("the command's outcome is unknown: too many other processes have used source-id "
                    + config.sourceId() + " since. Check its effect before repeating it");
        }
        return reason;
    }

    private RejectReason send(MessageEncoderFlyweight encoder) throws IOException {
        if (!await(() -> writer.hasRoom(1))) {
            throw new IOException(
                    "no response from the cluster within the timeout. This command was not sent, but the previous one may still be executed");
        }
        final long sequence = writer.commit(encoder);
        latest = sequence;
        if (!await(() -> writer.acknowledged() >= sequence)) {
            throw new IOException(
                    "no response from the cluster within the timeout. The command may still be executed: check its effect before repeating it");
        }
        final RejectReason reason = rejections.remove(sequence);
        return reason == null ? RejectReason.NONE : reason;
    }

    @Override
    public DirectoryReader told() {
        return told;
    }

    @Override
    public @Nullable Long latestOrder() {
        return told.order(latest);
    }

    /**
     * Makes every member take a snapshot, and waits until each has it.
     *
     * @throws IOException if the cluster rejects the request, or a member does not confirm it in time
     */
    public void takeSnapshot() throws IOException {
        final SnapshotRequest request = new SnapshotRequest(config.cluster());
        snapshotAnswer = null;
        if (!await(() -> link.requestSnapshot(ProcessClock.epochNs())) || !await(() -> snapshotAnswer != null)) {
            throw new IOException(
                    "no response to the snapshot request within the timeout. Check that the cluster has a leader");
        }
        if (!"".equals(snapshotAnswer)) {
            throw new IOException("the cluster rejected the snapshot request: " + snapshotAnswer);
        }
        await(request::isDone);
        request.mustBeDone();
    }

    private boolean await(BooleanSupplier condition) {
        final long untilNs = System.nanoTime() + config.timeoutNs();
        while (System.nanoTime() < untilNs) {
            final int work = poll();
            if (condition.getAsBoolean()) {
                return true;
            } else if (work == 0) {
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
        return false;
    }

    /**
     * Keeps the session alive; to be called regularly while a desk stays open.
     *
     * @return the work count
     */
    @Override
    public int poll() {
        final long nowNs = ProcessClock.epochNs();
        return link.poll(nowNs) + writer.poll(nowNs, link);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(link, driver, runtime);
    }

    @Override
    public List<String> readersBelow(int level) {
        return LogReaders.below(config.cluster(), level);
    }
}
