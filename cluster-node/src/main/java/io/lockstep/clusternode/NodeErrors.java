package io.lockstep.clusternode;

import io.lockstep.clusternode.aeron.AppliedTail;
import io.lockstep.clusternode.aeron.ElectionGuards;
import io.lockstep.clusternode.aeron.ForcedLog;
import io.lockstep.clusternode.aeron.LogSync;
import io.lockstep.clusternode.repair.Suspects;
import io.lockstep.clusternode.service.SupersededSnapshots;
import io.lockstep.process.wake.Bell;
import java.io.IOException;
import java.io.SyncFailedException;
import java.util.Objects;
import java.util.stream.Stream;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the errors of a member's parts, and stops the member for those that it must not survive. Aeron calls no hook for a part that
 * fails at its start or with an {@link Error}, and continues after a failed fsync.
 */
final class NodeErrors implements ErrorHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    private final NodeEnvironment environment;
    private final Bell consensusBell;
    private final Runnable stopMember;
    private final ForcedLog forcedLog;
    private final Suspects suspects;
    private volatile boolean hasFsyncFailed;
    private volatile boolean isClosing;

    NodeErrors(
            NodeEnvironment environment,
            Bell consensusBell,
            Runnable stopMember,
            ForcedLog forcedLog,
            Suspects suspects) {
        this.forcedLog = forcedLog;
        this.suspects = suspects;
        this.environment = environment;
        this.consensusBell = consensusBell;
        this.stopMember = stopMember;
    }

    @Override
    public void onError(Throwable error) {
        if (error instanceof SupersededSnapshots.SkippedException) {
            consensusBell.ring(); // the consensus module waits for the engine's response
            LOG.info("{}", error.getMessage());
            return;
        }
        suspects.onError(error);
        AppliedTail.truncation(error).ifPresent(this::onTruncation);
        final Throwable explained = ElectionGuards.explain(error);
        if (explained instanceof AgentTerminationException stop && !(error instanceof AgentTerminationException)) {
            // Otherwise the election would continue, and claim truncated entries. The agent's runner reports it here.
            throw stop;
        }
        environment.onError(explained);
        if (!hasFsyncFailed && isFailedFsync(error)) {
            hasFsyncFailed = true;
            LOG.error(LogSync.FAILURE, error.getMessage());
        }
        if (hasFsyncFailed || explained instanceof AgentTerminationException || explained instanceof Error) {
            stopMember.run();
        }
    }

    /** A part that fails at its start reports an error like any other, and then its thread ends. */
    Thread newPartThread(Runnable part) {
        return new Thread(() -> {
            part.run();
            if (!isClosing) {
                stopMember.run();
            }
        });
    }

    /** From now on, the parts' threads are expected to end. */
    void onClosing() {
        isClosing = true;
    }

    /** Runs on the consensus module's thread, so the log cannot grow meanwhile. */
    private void onTruncation(long position) {
        try {
            forcedLog.onTruncation(position);
        } catch (IOException e) {
            throw new AgentTerminationException("cannot write " + forcedLog.file(), e);
        }
    }

    /** If so, the success of a later fsync does not prove that the log is on disk. */
    boolean hasFsyncFailed() {
        return hasFsyncFailed;
    }

    /** Aeron's own fsyncs throw a plain IOException from the JDK's native method, for channels and mapped files alike. */
    private static boolean isFailedFsync(Throwable error) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .filter(IOException.class::isInstance)
                .anyMatch(cause -> cause instanceof SyncFailedException
                        || Stream.of(cause.getStackTrace())
                                .anyMatch(frame -> frame.getMethodName().equals("force0")));
    }
}
