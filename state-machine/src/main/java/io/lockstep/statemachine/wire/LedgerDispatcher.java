package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.CorrectionRequestedDecoder;
import io.lockstep.codecs.log.HoldingsSampledDecoder;
import io.lockstep.codecs.log.LedgerQueryDecoder;
import io.lockstep.codecs.log.ToleranceSetDecoder;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.HoldingsSample;
import io.lockstep.statemachine.engine.ledger.LedgerDesk;
import org.agrona.DirectBuffer;

/** Decodes the inputs that compare, query and correct the ledger. */
final class LedgerDispatcher {
    private static final int GROUP_HEADER = 4;

    private final LedgerDesk desk;
    private final CorrectionRequestedDecoder correction = new CorrectionRequestedDecoder();
    private final ToleranceSetDecoder tolerance = new ToleranceSetDecoder();
    private final HoldingsSampledDecoder sampled = new HoldingsSampledDecoder();
    private final HoldingsSample sample = new HoldingsSample();

    LedgerDispatcher(LedgerDesk desk) {
        this.desk = desk;
    }

    static boolean handles(int templateId) {
        return templateId == CorrectionRequestedDecoder.TEMPLATE_ID
                || templateId == ToleranceSetDecoder.TEMPLATE_ID
                || templateId == HoldingsSampledDecoder.TEMPLATE_ID
                || templateId == LedgerQueryDecoder.TEMPLATE_ID;
    }

    RejectReason dispatch(
            long sessionId, int templateId, DirectBuffer buffer, int body, int length, int blockLength, int version) {
        return switch (templateId) {
            case CorrectionRequestedDecoder.TEMPLATE_ID ->
                blockLength < CorrectionRequestedDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onCorrection(sessionId, correction.wrap(buffer, body, blockLength, version));
            case ToleranceSetDecoder.TEMPLATE_ID ->
                blockLength < ToleranceSetDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onTolerance(sessionId, tolerance.wrap(buffer, body, blockLength, version));
            case HoldingsSampledDecoder.TEMPLATE_ID ->
                blockLength < HoldingsSampledDecoder.BLOCK_LENGTH || length < blockLength + GROUP_HEADER
                        ? RejectReason.MALFORMED
                        : onSample(sessionId, sampled.wrap(buffer, body, blockLength, version), body + length);
            default -> desk.onQuery(sessionId);
        };
    }

    private RejectReason onCorrection(long sessionId, CorrectionRequestedDecoder m) {
        final String reason =
                ReasonBytes.read(m.buffer(), m.offset() + CorrectionRequestedDecoder.reasonEncodingOffset());
        if (m.shardId() != Shard.NONE) {
            return desk.onPositionCorrection(sessionId, m.accountId(), m.shardId(), m.amount(), m.priceTicks(), reason);
        }
        final int asset = m.offset() + CorrectionRequestedDecoder.assetEncodingOffset();
        return desk.onWalletCorrection(
                sessionId,
                m.accountId(),
                AssetBytes.head(m.buffer(), asset),
                AssetBytes.tail(m.buffer(), asset),
                m.amount(),
                reason);
    }

    private RejectReason onTolerance(long sessionId, ToleranceSetDecoder m) {
        final int asset = m.offset() + ToleranceSetDecoder.assetEncodingOffset();
        return desk.onTolerance(
                sessionId,
                m.accountId(),
                AssetBytes.head(m.buffer(), asset),
                AssetBytes.tail(m.buffer(), asset),
                m.toleranceUnits(),
                ReasonBytes.read(m.buffer(), m.offset() + ToleranceSetDecoder.reasonEncodingOffset()));
    }

    private RejectReason onSample(long sessionId, HoldingsSampledDecoder m, int end) {
        final HoldingsSampledDecoder.HoldingsDecoder holdings = m.holdings();
        final int entry = holdings.actingBlockLength();
        if (entry < HoldingsSampledDecoder.HoldingsDecoder.sbeBlockLength()
                || holdings.count() > HoldingsSample.CAPACITY
                || m.limit() + holdings.count() * entry > end) {
            return RejectReason.MALFORMED;
        }
        sample.begin(m.uncertainBookings(), m.venueTimeNs());
        while (holdings.hasNext()) {
            final int asset = m.limit() + HoldingsSampledDecoder.HoldingsDecoder.assetEncodingOffset();
            holdings.next();
            sample.add(
                    holdings.shardId(),
                    AssetBytes.head(m.buffer(), asset),
                    AssetBytes.tail(m.buffer(), asset),
                    holdings.amount(),
                    holdings.wraps());
        }
        return desk.onSample(sessionId, m.accountId(), m.epoch(), sample);
    }
}
