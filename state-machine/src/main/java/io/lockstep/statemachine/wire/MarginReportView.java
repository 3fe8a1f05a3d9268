package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.MarginReportDecoder;
import io.lockstep.statemachine.engine.GatewayInputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.market.MarginBrackets;
import io.lockstep.statemachine.engine.risk.MarginMode;
import org.agrona.DirectBuffer;

/** Decodes a MarginReport, checking its lengths before it reads the brackets. */
final class MarginReportView {
    private static final MarginMode[] MODES = MarginMode.values();
    private static final int GROUP_HEADER = MarginReportDecoder.BracketsDecoder.sbeHeaderSize();

    private final MarginReportDecoder message = new MarginReportDecoder();
    private final MarginBrackets brackets = new MarginBrackets();

    RejectReason dispatch(
            GatewayInputs inputs,
            long sessionId,
            DirectBuffer buffer,
            int body,
            int length,
            int blockLength,
            int version) {
        if (blockLength < MarginReportDecoder.BLOCK_LENGTH || length < blockLength + GROUP_HEADER) {
            return RejectReason.MALFORMED;
        }
        message.wrap(buffer, body, blockLength, version);
        final MarginMode mode = WireEnums.of(MODES, message.marginModeRaw());
        return mode == null || !readBrackets(length - blockLength - GROUP_HEADER)
                ? RejectReason.MALFORMED
                : inputs.onMargin(sessionId, message.shardId(), message.epoch(), mode, message.leverage(), brackets);
    }

    private boolean readBrackets(int available) {
        final MarginReportDecoder.BracketsDecoder group = message.brackets();
        final int entry = group.actingBlockLength();
        if (entry < MarginReportDecoder.BracketsDecoder.sbeBlockLength() || (long) group.count() * entry > available) {
            return false;
        }
        brackets.clear(message.floorsInLots() != 0);
        boolean areValid = true;
        while (areValid && group.hasNext()) {
            group.next();
            areValid = brackets.add(group.floor(), group.maintenancePpm(), group.deductionUnits());
        }
        return areValid;
    }
}
