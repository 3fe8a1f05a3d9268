package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.GroupSizeEncodingDecoder;
import io.lockstep.codecs.log.HistorySuppliedDecoder;
import io.lockstep.codecs.log.PortfolioDefinedDecoder;
import io.lockstep.statemachine.engine.ConfigurationInputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.portfolio.HistoryBars;
import org.agrona.DirectBuffer;

/** Decodes the inputs that define a portfolio strategy and supply its history. */
final class PortfolioDispatcher implements HistoryBars {
    private static final int GROUP_HEADER = GroupSizeEncodingDecoder.ENCODED_LENGTH;

    private final ConfigurationInputs inputs;
    private final PortfolioDefinedDecoder defined = new PortfolioDefinedDecoder();
    private final HistorySuppliedDecoder history = new HistorySuppliedDecoder();
    private int barsOffset;
    private int barLength;
    private int barCount;

    PortfolioDispatcher(ConfigurationInputs inputs) {
        this.inputs = inputs;
    }

    RejectReason onDefined(DirectBuffer buffer, int body, int length, int blockLength, int version) {
        if (blockLength < PortfolioDefinedDecoder.BLOCK_LENGTH || length < blockLength + GROUP_HEADER) {
            return RejectReason.MALFORMED;
        }
        final PortfolioDefinedDecoder.ShardsDecoder shards =
                defined.wrap(buffer, body, blockLength, version).shards();
        if (shards.actingBlockLength() < PortfolioDefinedDecoder.ShardsDecoder.sbeBlockLength()
                || blockLength + GROUP_HEADER + (long) shards.count() * shards.actingBlockLength() > length) {
            return RejectReason.MALFORMED;
        }
        final int[] shardIds = new int[shards.count()];
        for (int i = 0; i < shardIds.length; i++) {
            shardIds[i] = shards.next().shardId();
        }
        return inputs.onPortfolio(defined.strategyId(), shardIds, defined.kind(), defined.name());
    }

    RejectReason onHistory(DirectBuffer buffer, int body, int length, int blockLength, int version) {
        if (blockLength < HistorySuppliedDecoder.BLOCK_LENGTH || length < blockLength + GROUP_HEADER) {
            return RejectReason.MALFORMED;
        }
        final HistorySuppliedDecoder.BarsDecoder bars =
                history.wrap(buffer, body, blockLength, version).bars();
        barsOffset = body + blockLength + GROUP_HEADER;
        barLength = bars.actingBlockLength();
        barCount = bars.count();
        final boolean isWhole = barLength >= HistorySuppliedDecoder.BarsDecoder.sbeBlockLength()
                && blockLength + GROUP_HEADER + (long) barCount * barLength <= length;
        return isWhole ? inputs.onHistory(this) : RejectReason.MALFORMED;
    }

    @Override
    public int strategyId() {
        return history.strategyId();
    }

    @Override
    public int shardId() {
        return history.shardId();
    }

    @Override
    public long lengthNs() {
        return history.lengthNs();
    }

    @Override
    public long lastOpenNs() {
        return history.lastOpenNs();
    }

    @Override
    public int count() {
        return barCount;
    }

    /** The fields of a bar have the same order in the message as in {@code BarSeries}. */
    @Override
    public long value(int index, int field) {
        return history.buffer()
                .getLong(barsOffset + index * barLength + field * Long.BYTES, HistorySuppliedDecoder.BYTE_ORDER);
    }
}
