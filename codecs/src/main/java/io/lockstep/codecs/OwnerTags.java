package io.lockstep.codecs;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.outbox.MessageHeaderEncoder;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * Carries the owner of a {@link ClientOrderId} between engine and gateway. Outputs are hashed and cannot gain a field, and a separate
 * message could be lost alone. So an output about an attempt has a longer block only if that attempt has an owner.
 */
public final class OwnerTags {
    private OwnerTags() {}

    /** Extends a PlaceOrder, CancelAttempt, ResolveOrder or LeaseOrder, and returns the length of its body. */
    public static int append(MessageHeaderEncoder header, MessageEncoderFlyweight output, int ownerId) {
        final int length = output.sbeBlockLength();
        if (ownerId == ClientOrderId.NO_OWNER) {
            return length;
        }
        output.buffer().putShort(output.offset() + length, (short) ownerId, LITTLE_ENDIAN);
        header.blockLength(length + Short.BYTES);
        return length + Short.BYTES;
    }

    /** Reads what {@link #append} wrote. The eight bytes of a lot fraction may follow it. */
    public static int ofOutput(MessageDecoderFlyweight output) {
        final int length = output.sbeBlockLength();
        return (output.encodedLength() - length) % Long.BYTES < Short.BYTES
                ? ClientOrderId.NO_OWNER
                : Short.toUnsignedInt(output.buffer().getShort(output.offset() + length, LITTLE_ENDIAN));
    }

    /** The value of an execution report's field {@code ownerTag}. */
    public static int forReport(int ownerId) {
        return ownerId + 1;
    }

    /** Reports of older gateways are shorter, and have no owner. */
    public static int ofReport(ExecutionReportDecoder report) {
        final int tag = report.encodedLength() < ExecutionReportDecoder.ownerTagEncodingOffset() + Integer.BYTES
                ? 0
                : report.ownerTag();
        return tag > 0 && tag <= forReport(ClientOrderId.MAX_OWNER) ? tag - 1 : ClientOrderId.NO_OWNER;
    }
}
