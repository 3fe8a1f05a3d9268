package io.lockstep.clusternode.service;

import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.InstrumentInfoEncoder;
import io.lockstep.codecs.outbox.MessageHeaderEncoder;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A venue's rejection may mean that an instrument's rules have changed. The leader then sends the feeds an unrequested {@code
 * InstrumentInfo}, upon which they read the rules again. It is not part of the hash chain, and feeds of earlier releases ignore it.
 */
final class RulesHints {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private final MessageHeaderEncoder hintHeader = new MessageHeaderEncoder();
    private final InstrumentInfoEncoder info = new InstrumentInfoEncoder();
    private final UnsafeBuffer hint =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + InstrumentInfoEncoder.BLOCK_LENGTH]);

    /** The message that an input calls for, valid until the next call. The input may be malformed. */
    @Nullable
    DirectBuffer after(EngineState state, DirectBuffer input, int offset, int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH + ExecutionReportDecoder.ownerTagEncodingOffset()
                || header.wrap(input, offset).templateId() != ExecutionReportDecoder.TEMPLATE_ID
                || report.wrapAndApplyHeader(input, offset, header).kindRaw() != ExecutionKind.REJECTED.value()) {
            return null;
        }
        final Shard shard = state.shards().find(report.shardId());
        final SyntheticOrder order = state.orders().find(report.orderId());
        if (shard == null || (order != null && order.terms().isPostOnly())) {
            return null;
        }
        final Instrument instrument = shard.instrument();
        info.wrapAndApplyHeader(hint, 0, hintHeader)
                .instrumentId(instrument.instrumentId())
                .venue(Venue.valueOf(instrument.venue().name()))
                .priceExponent((byte) instrument.priceExponent())
                .quantityExponent((byte) instrument.quantityExponent())
                .symbol(instrument.symbol());
        return hint;
    }
}
