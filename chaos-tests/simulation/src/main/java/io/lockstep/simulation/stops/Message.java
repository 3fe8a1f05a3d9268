package io.lockstep.simulation.stops;

import io.lockstep.codecs.outbox.InputAckDecoder;
import io.lockstep.codecs.outbox.LeaseRenewedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

/** An encoded input or output. Both schemas have the same header. */
public record Message(DirectBuffer bytes) {
    public int template() {
        return new MessageHeaderDecoder().wrap(bytes, 0).templateId();
    }

    public <D extends MessageDecoderFlyweight> D as(D decoder) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(bytes, 0);
        decoder.wrap(bytes, header.encodedLength(), header.blockLength(), header.version());
        return decoder;
    }

    /** Adds a copy, unless the output only acknowledges an input. */
    public static void addOutput(List<Message> outputs, DirectBuffer buffer, int offset, int length) {
        final int template = new MessageHeaderDecoder().wrap(buffer, offset).templateId();
        if (template != InputAckDecoder.TEMPLATE_ID && template != LeaseRenewedDecoder.TEMPLATE_ID) {
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            outputs.add(new Message(new UnsafeBuffer(copy)));
        }
    }
}
