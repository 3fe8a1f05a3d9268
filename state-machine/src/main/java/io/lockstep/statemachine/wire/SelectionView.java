package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.PairsSelectedDecoder;
import io.lockstep.statemachine.engine.portfolio.PairSelection;
import org.agrona.DirectBuffer;

/** Reads {@code PairsSelected} in place. */
final class SelectionView implements PairSelection.Selected {
    private final PairsSelectedDecoder message = new PairsSelectedDecoder();
    private final GroupView shards = new GroupView();

    /** Returns whether the message is complete. */
    boolean wrap(DirectBuffer buffer, int body, int length, int blockLength, int version) {
        message.wrap(buffer, body, blockLength, version);
        return blockLength >= PairsSelectedDecoder.BLOCK_LENGTH
                && shards.wrap(
                        buffer, body + blockLength, body + length, PairsSelectedDecoder.ShardsDecoder.sbeBlockLength());
    }

    @Override
    public int strategyId() {
        return message.strategyId();
    }

    @Override
    public int candidates() {
        return message.candidates();
    }

    @Override
    public long intervalSeconds() {
        return message.intervalSeconds();
    }

    @Override
    public int count() {
        return shards.count();
    }

    @Override
    public int shardId(int index) {
        return message.buffer().getChar(shards.offset(index), PairsSelectedDecoder.BYTE_ORDER);
    }
}
