package io.lockstep.commands.input;

import org.agrona.sbe.MessageEncoderFlyweight;

/** A validated message for the log, apart from its origin, which the writer adds. */
@FunctionalInterface
public interface LogInput {
    /** Begins the message and fills it in; the caller commits it. Each call writes the same bytes. */
    MessageEncoderFlyweight encode(MessageWriter writer);
}
