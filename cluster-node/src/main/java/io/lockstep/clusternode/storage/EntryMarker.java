package io.lockstep.clusternode.storage;

import io.lockstep.statemachine.engine.strategy.StrategyCalls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Records the entry and the strategy that the engine is running. The record is a mapped file, because a process that runs out of memory
 * or is killed cannot log its last action. Only the engine's thread writes it.
 */
public final class EntryMarker implements StrategyCalls.Watcher {
    public static final String FILE_NAME = "applied-entry";

    static final int LENGTH = 64;

    private static final int POSITION = 0;
    private static final int TIME = 8;
    private static final int UNFINISHED = 16;
    private static final int STRATEGY = 20;
    private static final int KIND_LENGTH = 24;
    private static final int KIND = 28;

    /** Takes the entries that an earlier run has applied, so that a restart does not erase where that run ended. */
    private final UnsafeBuffer replayed = new UnsafeBuffer(ByteBuffer.allocateDirect(LENGTH));

    private final UnsafeBuffer newest = new UnsafeBuffer(ByteBuffer.allocateDirect(LENGTH));
    private UnsafeBuffer current = replayed;

    /** Without this call, the record is only in memory. The caller must hold the directory's lock. */
    public AppliedEntry open(Path dataDir) throws IOException {
        final Path file = dataDir.resolve(FILE_NAME);
        if (file.toFile().length() < LENGTH) {
            Files.write(file, new byte[LENGTH]); // a sparse file would fail later, on a full disk
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            newest.wrap(channel.map(FileChannel.MapMode.READ_WRITE, 0, LENGTH));
        }
        return decode(newest);
    }

    public void begin(long position, long timeNs) {
        final long known = newest.getLong(POSITION);
        // A later time at an earlier position belongs to a new history, after the log lost its end.
        final boolean isNew = position > known
                || timeNs > newest.getLong(TIME)
                || (position == known && newest.getInt(UNFINISHED) != 0);
        current = isNew ? newest : replayed;
        current.putInt(STRATEGY, StrategyCalls.NONE);
        current.putIntRelease(UNFINISHED, 1);
        current.putLong(TIME, timeNs);
        current.putLongRelease(POSITION, position);
    }

    @Override
    public void onRunning(int strategyId, String kind) {
        current.putInt(KIND_LENGTH, current.putStringWithoutLengthAscii(KIND, kind, 0, LENGTH - KIND));
        current.putIntRelease(STRATEGY, strategyId);
    }

    public void finish() {
        current.putIntRelease(UNFINISHED, 0);
    }

    /** The member stops for a reason of its own, which a quarantine must not answer. */
    public void abandon() {
        current.putLong(POSITION, current.getLong(POSITION) - 1);
        finish();
    }

    /** Where the engine has failed or hangs, with the remedy; empty if it is between two entries. For any thread. */
    public Optional<String> failure() {
        final AppliedEntry entry = decode(current);
        return entry.isUnfinished()
                ? Optional.of(
                        entry.equals(decode(newest))
                                ? entry.advice()
                                : entry.location()
                                        + ", which an earlier run applied. Restore that run's build and heap size")
                : Optional.empty();
    }

    static AppliedEntry decode(DirectBuffer record) {
        return new AppliedEntry(
                record.getLong(POSITION),
                record.getLong(TIME),
                record.getInt(UNFINISHED) != 0,
                record.getInt(STRATEGY),
                record.getStringWithoutLengthAscii(KIND, Math.clamp(record.getInt(KIND_LENGTH), 0, LENGTH - KIND)));
    }
}
