package io.lockstep.statemachine.wire;

import io.lockstep.codecs.outbox.LeaseShardDecoder;
import io.lockstep.codecs.outbox.LeaseShardEncoder;
import io.lockstep.codecs.outbox.MarginMode;
import io.lockstep.codecs.outbox.MessageHeaderEncoder;

/**
 * The margin mode of a shard's orders, as part of LeaseShard. A gateway holds no lease until it has every LeaseShard,
 * whereas it cannot detect a lost LeaseLeverage. Outputs are hashed and cannot gain a field, so the mode extends the
 * block.
 */
public final class ShardMarginModes {
    private ShardMarginModes() {}

    /** Returns the new length of the body. */
    public static int append(MessageHeaderEncoder header, LeaseShardEncoder shard, MarginMode mode) {
        final int length = LeaseShardEncoder.BLOCK_LENGTH;
        shard.buffer().putByte(shard.offset() + length, (byte) mode.value());
        header.blockLength(length + Byte.BYTES);
        return length + Byte.BYTES;
    }

    /** Returns {@code NULL_VAL} if the message has no mode. */
    public static MarginMode of(LeaseShardDecoder shard) {
        return shard.encodedLength() > LeaseShardDecoder.BLOCK_LENGTH
                ? MarginMode.get(shard.buffer().getByte(shard.offset() + LeaseShardDecoder.BLOCK_LENGTH))
                : MarginMode.NULL_VAL;
    }
}
