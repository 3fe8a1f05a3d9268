package io.lockstep.events.decode;

import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.OriginDecoder;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.session.Sources;
import io.lockstep.statemachine.wire.InputText;
import io.lockstep.statemachine.wire.LogLine;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.jspecify.annotations.Nullable;

/** The message in the current log entry, and whether the engine applied it. */
final class CurrentInput {
    private static final int NO_MESSAGE = -1;
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    private final Sources sources;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OriginDecoder origin = new OriginDecoder();
    private final InputText texts;
    private DirectBuffer buffer = new UnsafeBuffer(new byte[0]);
    private int offset;
    private int length;
    private int templateId = NO_MESSAGE;
    private int sourceId;
    private long sequenceBefore;
    private @Nullable RejectReason rejection;

    CurrentInput(Directory directory) {
        sources = directory.state().sources();
        texts = new InputText(directory.names());
    }

    void clear() {
        templateId = NO_MESSAGE;
    }

    /** To be called before the engine applies the message. The bytes must stay valid until the entry ends. */
    void wrap(DirectBuffer message, int messageOffset, int messageLength) {
        if (messageLength < HEADER_LENGTH + OriginDecoder.ENCODED_LENGTH
                || messageLength
                        < HEADER_LENGTH + header.wrap(message, messageOffset).blockLength()) {
            return;
        }
        buffer = message;
        offset = messageOffset;
        length = messageLength;
        templateId = header.templateId();
        sourceId = origin.wrap(message, messageOffset + HEADER_LENGTH).sourceId();
        sequenceBefore = sources.lastSequence(sourceId);
        rejection = null;
    }

    /** Whether the entry holds a message of this type that is long enough to decode. */
    boolean is(int expectedTemplateId, int blockLength) {
        return templateId == expectedTemplateId && header.blockLength() >= blockLength;
    }

    <T extends MessageDecoderFlyweight> T decode(T decoder) {
        decoder.wrap(buffer, offset + HEADER_LENGTH, header.blockLength(), header.version());
        return decoder;
    }

    void onRejected(RejectReason reason) {
        rejection = reason;
    }

    @Nullable
    RejectReason rejection() {
        return rejection;
    }

    /** Whether the message used up its source's next sequence number; a resent message does not. */
    boolean isNew() {
        return templateId != NO_MESSAGE && sources.lastSequence(sourceId) != sequenceBefore;
    }

    /** Whether the message is new, and the engine found it well-formed and authorised. */
    boolean isValid() {
        return isNew() && rejection != RejectReason.MALFORMED && rejection != RejectReason.NOT_AUTHORISED;
    }

    LogLine line() {
        return texts.of(buffer, offset, length);
    }
}
