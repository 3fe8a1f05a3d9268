package io.lockstep.clusternode.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import org.agrona.concurrent.UnsafeBuffer;

/** A packet with one message of a member to another. */
final class ConsensusPacket {
    static final int LENGTH = 192;

    /** Where the message begins, with its header. */
    static final int MESSAGE = DataHeaderFlyweight.HEADER_LENGTH;

    private ConsensusPacket() {}

    /** Writes what stands before a message with so long a body. */
    static void frame(UnsafeBuffer packet, int blockLength) {
        packet.putInt(0, MESSAGE + MessageHeaderDecoder.ENCODED_LENGTH + blockLength);
        packet.putByte(HeaderFlyweight.FLAGS_FIELD_OFFSET, (byte) DataHeaderFlyweight.BEGIN_AND_END_FLAGS);
        packet.putShort(HeaderFlyweight.TYPE_FIELD_OFFSET, (short) HeaderFlyweight.HDR_TYPE_DATA);
        packet.putInt(
                DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT);
    }
}
