package io.lockstep.edge;

import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.gatewayingress.command.Desk;
import io.lockstep.gatewayingress.command.DirectoryReader;
import io.lockstep.process.log.LogWriter;
import java.util.HashMap;
import java.util.Map;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;

/** Sets a {@link PlayCell} up. */
final class PlayDesk implements Desk {
    private static final int SOURCE = 3;

    private final PlayCell cell;
    private final Map<Long, RejectReason> refused = new HashMap<>();
    private final LogWriter writer = new LogWriter(SOURCE, 1, 1 << 18, this::onRejection);
    private final DirectoryReader told = new DirectoryReader();
    private final LogWriter.Ingress ingress;

    private long latest;
    private long pendingChange;

    PlayDesk(PlayCell cell) {
        this(cell, "setup");
    }

    PlayDesk(PlayCell cell, String principal) {
        this.cell = cell;
        ingress = cell.open("OPERATOR:" + principal, (buffer, offset) -> {
            if (!writer.onMessage(cell.nowNs(), buffer, offset)) {
                told.onMessage(buffer, offset);
            }
        });
        writer.onSessionOpened(cell.nowNs());
        cell.send(writer, ingress);
    }

    @Override
    public <E extends MessageEncoderFlyweight> E begin(E encoder) {
        return writer.begin(encoder);
    }

    @Override
    public RejectReason carryOut(MessageEncoderFlyweight encoder) {
        final long sequence = writer.commit(encoder);
        latest = sequence;
        cell.send(writer, ingress);
        return refused.getOrDefault(sequence, RejectReason.NONE);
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

    private void onRejection(long sequence, RejectReason reason, long changeId) {
        refused.put(sequence, reason);
        pendingChange = changeId;
    }
}
