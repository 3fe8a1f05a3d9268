package io.lockstep.backtest.cell;

import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.gatewayingress.command.Desk;
import io.lockstep.gatewayingress.command.DirectoryReader;
import io.lockstep.process.log.LogWriter;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;

/** The operator's desk of a cell whose log answers at once. */
final class VirtualDesk implements Desk {
    private static final int OPERATOR_SOURCE = 2;
    private static final int APPROVER_SOURCE = 3;
    private static final int WINDOW = 1 << 18;

    private final VirtualLog log;
    private final LogWriter writer;
    private final LogWriter.Ingress ingress;
    private final Map<Long, RejectReason> rejections = new HashMap<>();
    private final DirectoryReader told = new DirectoryReader();
    private long latest;
    private long pendingChange;

    VirtualDesk(VirtualLog log) {
        this(log, "backtest", OPERATOR_SOURCE);
    }

    /** The second operator for four-eyes approvals. */
    static VirtualDesk approver(VirtualLog log) {
        return new VirtualDesk(log, "approver", APPROVER_SOURCE);
    }

    private VirtualDesk(VirtualLog log, String name, int source) {
        this.log = log;
        writer = new LogWriter(source, 1, WINDOW, this::onRejection);
        ingress = log.open("OPERATOR:" + name, this::onMessage);
        writer.onSessionOpened(log.nowNs());
        send();
    }

    private void onRejection(long sequence, RejectReason reason, long changeId) {
        rejections.put(sequence, reason);
        pendingChange = changeId;
    }

    private void onMessage(DirectBuffer buffer, int offset, int length) {
        if (!writer.onMessage(log.nowNs(), buffer, offset)) {
            told.onMessage(buffer, offset);
        }
    }

    private void send() {
        while (writer.poll(log.nowNs(), ingress) > 0) {
            log.deliver();
        }
    }

    @Override
    public <E extends MessageEncoderFlyweight> E begin(E encoder) {
        return writer.begin(encoder);
    }

    @Override
    public RejectReason carryOut(MessageEncoderFlyweight encoder) {
        latest = writer.commit(encoder);
        send();
        final RejectReason reason = rejections.remove(latest);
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

    @Override
    public long pendingChange() {
        return pendingChange;
    }
}
