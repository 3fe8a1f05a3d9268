package io.lockstep.benchmarks.workload;

import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.OriginEncoder;
import io.lockstep.statemachine.engine.session.Role;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An input that is encoded once and sent often: only its number, and the fields that differ, are written anew, so that what is measured is
 * the engine and not the encoding of its inputs.
 */
public final class PreparedInput {
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;

    private final EngineLog log;
    private final Role role;
    private final UnsafeBuffer message;

    PreparedInput(EngineLog log, Role role, DirectBuffer buffer, int length) {
        this.log = log;
        this.role = role;
        message = new UnsafeBuffer(new byte[length]);
        message.putBytes(0, buffer, 0, length);
    }

    /** @param field where the message's encoder says that it is */
    public PreparedInput set(int field, long value) {
        message.putLong(BODY + field, value, ByteOrder.LITTLE_ENDIAN);
        return this;
    }

    /** The role's next input. */
    public void send() {
        set(OriginEncoder.sequenceEncodingOffset(), log.nextSequence(role));
        log.put(role, message, 0, message.capacity());
    }
}
