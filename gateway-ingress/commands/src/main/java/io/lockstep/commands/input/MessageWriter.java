package io.lockstep.commands.input;

import org.agrona.sbe.MessageEncoderFlyweight;

/** The start of a message for the log, such as {@code LogWriter::begin}. */
@FunctionalInterface
public interface MessageWriter {
    /** Wraps the encoder around an empty message. */
    <E extends MessageEncoderFlyweight> E begin(E encoder);
}
