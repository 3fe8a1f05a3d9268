package io.lockstep.clusternode;

import io.aeron.cluster.service.ClusterClock;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.driver.MediaDriver;
import io.lockstep.process.ErrorLines;
import io.lockstep.process.FreeSpace;
import io.lockstep.process.Transition;
import io.lockstep.process.driver.PacketCheck;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** A member's dependencies on its machine. Tests replace the network, the clock or the engine's thread to inject faults. */
public interface NodeEnvironment {
    /** The machine as it is. */
    NodeEnvironment REAL = new NodeEnvironment() {};

    /**
     * The media driver as it is to be launched.
     *
     * @param check for a network that receives packets itself
     */
    default MediaDriver.Context network(MediaDriver.Context driver, PacketCheck check) {
        return driver;
    }

    /** The disk where the member keeps its data. */
    default FreeSpace disk(Path dataDir, long warnBelow) {
        return new FreeSpace(dataDir, warnBelow);
    }

    /** Whether the process was asked to stop. It ends a wait for other members. */
    default boolean isStopping() {
        return false;
    }

    /** Whether a leader that stops waits until its followers are notified. False in tests that simulate a crash. */
    default boolean handsOver() {
        return true;
    }

    default ClusterClock clock() {
        return new NodeClock();
    }

    /**
     * What is to be called in the place of the engine's service.
     *
     * @param state what the engine's thread tells after each input
     */
    default ClusteredService around(ClusteredService engine, NodeState state) {
        return engine;
    }

    /** Told what driver, archive, consensus module and service container report; on any thread. */
    default void onError(Throwable error) {
        Log.ERRORS.onError(error);
    }

    /** Of the errors. */
    final class Log {
        private static final Logger AERON = LoggerFactory.getLogger(Node.class);
        private static final ErrorLines ERRORS = new ErrorLines(line ->
                AERON.atLevel(isExpected(line) ? Level.DEBUG : Level.WARN).log("aeron: {}", line));

        private Log() {}

        /** A restarted leader's quorum position is 0 until the members have reported theirs. */
        private static boolean isExpected(String line) {
            return line.contains("Event: WARN")
                    && (Transition.isStopping() || (Transition.isStarting() && line.contains("quorumPosition=0")));
        }
    }
}
