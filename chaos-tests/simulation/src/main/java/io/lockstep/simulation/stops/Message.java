package io.lockstep.simulation.stops;

import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

/** An encoded input or output. Both schemas have the same header. */
record Message(DirectBuffer bytes) {
    int template() {
        return new MessageHeaderDecoder().wrap(bytes, 0).templateId();
    }

    <D extends MessageDecoderFlyweight> D as(D decoder) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(bytes, 0);
        decoder.wrap(bytes, header.encodedLength(), header.blockLength(), header.version());
        return decoder;
    }
}
