package io.lockstep.statemachine.wire;

import io.lockstep.codecs.outbox.LeaseOrderIdsEncoder;
import io.lockstep.codecs.outbox.RecoveryInfoEncoder;
import io.lockstep.statemachine.engine.RecoveryState;

/** Encodes the outputs that detect a loss of the log's end and report on the recovery. */
final class RecoveryWriter {
    private final EventEncoder out;
    private final LeaseOrderIdsEncoder orderIds = new LeaseOrderIdsEncoder();
    private final RecoveryInfoEncoder info = new RecoveryInfoEncoder();

    RecoveryWriter(EventEncoder out) {
        this.out = out;
    }

    void leaseOrderIds(long sessionId, int accountId, long epoch, long highestOrderId) {
        orderIds.wrapAndApplyHeader(out.buffer, 0, out.header)
                .accountId(accountId)
                .epoch(epoch)
                .highestOrderId(highestOrderId);
        out.say(sessionId, orderIds.encodedLength());
    }

    void findings(long sessionId, RecoveryState state) {
        for (int id = 0; id < state.accountsEnd(); id++) {
            final RecoveryState.Findings findings = state.findings(id);
            if (findings != null) {
                info.wrapAndApplyHeader(out.buffer, 0, out.header)
                        .accountId(id)
                        .fills(findings.fills())
                        .unknownOpenOrders(findings.unknownOpenOrders())
                        .isCompared((short) (findings.isCompared() ? 1 : 0));
                out.say(sessionId, info.encodedLength());
            }
        }
    }
}
