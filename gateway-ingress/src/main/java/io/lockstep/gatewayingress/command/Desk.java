package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.input.MessageWriter;
import io.lockstep.process.log.LogReaders;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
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
    default List<String> readersBelow(int level) {
        return List.of();
    }

    /** Waits for work on another thread, during which the session would time out. The work must have its own time limit. */
    default <T> T keepAliveUntil(CompletableFuture<T> work) {
        while (!work.isDone()) {
            poll();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        return work.join();
    }
}
