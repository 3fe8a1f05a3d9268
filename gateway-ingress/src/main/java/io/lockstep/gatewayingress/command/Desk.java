package io.lockstep.gatewayingress.command;

import java.util.List;
import io.lockstep.process.log.LogReaders;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.input.MessageWriter;
import java.io.IOException;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;

/** An operator's session with a cell. Each input is answered before the next one is sent. */
public interface Desk extends MessageWriter {
    /**
     * Sends the message that was begun last, and waits for the response.
     *
     * @return why it was rejected, or {@code NONE}
     * @throws IOException if the outcome is unknown
     */
    RejectReason carryOut(MessageEncoderFlyweight encoder) throws IOException;

    /** The strategy jars that the members have now. */
    default StrategyVersions versions() {
        return StrategyVersions.NONE;
    }

    /** The engine's responses to queries. */
    DirectoryReader told();

    /** The ID of the first order that the latest input opened; null if there is none, or the response was lost. */
    @Nullable
    Long latestOrder();

    /** The latest change of this session that is pending approval; 0 if there is none. */
    long pendingChange();

    /** Keeps the session alive, and returns the work count. */
    default int poll() {
        return 0;
    }

    /** Ends the session. */
    default void close() {}

/** See {@link LogReaders#below}. */
default List<String> readersBelow(int level) { return List.of(); }
}
