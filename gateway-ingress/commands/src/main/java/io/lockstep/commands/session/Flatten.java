package io.lockstep.commands.session;

import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Closes all positions of a halted scope. */
public final class Flatten {
    /** Queries {@link CellQueries#isFlat}. */
    @FunctionalInterface
    public interface Positions {
        boolean isFlat(Directory.Shard shard) throws IOException;
    }

    /** Executes a close, or throws its rejection. */
    @FunctionalInterface
    public interface Closer {
        void execute(ClosePosition close) throws IOException;
    }

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private Flatten() {}

    /**
     * Repeats the reduce-only orders until the timeout, because they may fill in part, and a gateway may still see the kill file.
     *
     * @return why positions stay open; empty if all are closed
     */
    public static List<String> run(List<Directory.Shard> shards, Positions positions, Closer closer, long timeoutNs)
            throws IOException {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        final Map<Integer, String> errors = new HashMap<>();
        List<Directory.Shard> open = withPosition(positions, shards);
        while (!open.isEmpty() && System.nanoTime() < deadlineNs) {
            for (final Directory.Shard shard : open) {
                try {
                    closer.execute(new ClosePosition(shard.name(), true));
                } catch (IOException e) {
                    errors.put(shard.id(), String.valueOf(e.getMessage()));
                }
            }
            LockSupport.parkNanos(RETRY_NS);
            open = withPosition(positions, open);
        }
        return open.stream()
                .map(shard -> errors.getOrDefault(shard.id(), shard.name() + ": the orders have not filled"))
                .toList();
    }

    private static List<Directory.Shard> withPosition(Positions positions, List<Directory.Shard> shards)
            throws IOException {
        final List<Directory.Shard> open = new ArrayList<>();
        for (final Directory.Shard shard : shards) {
            if (!positions.isFlat(shard)) {
                open.add(shard);
            }
        }
        return open;
    }
}
