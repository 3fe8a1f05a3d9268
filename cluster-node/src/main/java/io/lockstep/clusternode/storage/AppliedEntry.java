package io.lockstep.clusternode.storage;

import io.lockstep.statemachine.engine.strategy.StrategyCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The newest log entry that a member's engine has begun to apply, as {@link EntryMarker} recorded it.
 *
 * @param strategyId the strategy whose code was running, or {@link StrategyCalls#NONE}
 */
public record AppliedEntry(long position, long timeNs, boolean isUnfinished, int strategyId, String kind) {
    /** Position 0 if the directory has no record. */
    public static AppliedEntry read(Path dataDir) throws IOException {
        final Path file = dataDir.resolve(EntryMarker.FILE_NAME);
        return EntryMarker.decode(new UnsafeBuffer(
                Arrays.copyOf(Files.exists(file) ? Files.readAllBytes(file) : new byte[0], EntryMarker.LENGTH)));
    }

    public boolean hasPassed(long entryPosition) {
        return position > entryPosition || (position == entryPosition && !isUnfinished);
    }

    /** Such as "strategy 2 (dip@1a2b3c4d) at log position 4096". */
    public String location() {
        return (strategyId == StrategyCalls.NONE ? "the engine" : "strategy " + strategyId + " (" + kind + ")")
                + " at log position " + position;
    }

    /** The location of an unfinished entry, and the remedy. */
    public String advice() {
        return location() + ". If every member stops there, run lockstep quarantine --position " + position
                + ": see ops/runbooks/crash-loop.md";
    }
}
