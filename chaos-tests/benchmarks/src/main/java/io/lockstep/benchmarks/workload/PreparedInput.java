package io.lockstep.benchmarks.workload;

import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.OriginEncoder;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.testkit.EngineDriver;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * An input that is encoded once and sent often: only its number, and the fields that differ, are written anew, so that what is measured is
 * the engine and not the encoding of its inputs.
 */
public final class PreparedInput {
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;

    private final EngineDriver log;
    private final int source;
    private final UnsafeBuffer message;

    public PreparedInput(EngineDriver log, Role role, MessageEncoderFlyweight encoder) {
        this.log = log;
        source = EngineSetup.session(role);
        message = EngineDriver.copy(encoder.buffer(), 0, BODY + encoder.encodedLength());
        new OriginEncoder().wrap(message, BODY).sourceId(source);
    }

    /** @param field where the message's encoder says that it is */
    public PreparedInput set(int field, long value) {
        message.putLong(BODY + field, value, ByteOrder.LITTLE_ENDIAN);
        return this;
    }

    /** The role's next input. */
    public void send() {
        set(OriginEncoder.sequenceEncodingOffset(), log.nextSequence(source));
        log.put(source, message, 0, message.capacity());
    }
}
