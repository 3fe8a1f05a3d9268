package io.lockstep.gatewayingress.command;

import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Closes all positions of a halted scope, for {@code kill --flatten}. */
final class Flatten {
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private Flatten() {}

    /**
     * Repeats the reduce-only orders until the command's timeout, because a gateway may still see the kill file.
     *
     * @return why positions stay open; empty if all are closed
     */
    static List<String> run(Commands commands, Target target, PrintWriter out) throws IOException {
        final long deadlineNs = System.nanoTime() + commands.timeoutNs();
        final Map<Integer, String> errors = new HashMap<>();
        List<Directory.Shard> open = withPosition(commands, commands.directory().shardsOf(target));
        while (!open.isEmpty() && System.nanoTime() < deadlineNs) {
            for (final Directory.Shard shard : open) {
                try {
                    out.println(commands.execute(new ClosePosition(shard.name(), true)));
                } catch (IOException e) {
                    errors.put(shard.id(), String.valueOf(e.getMessage()));
                }
            }
            LockSupport.parkNanos(RETRY_NS);
            open = withPosition(commands, open);
        }
        return open.stream()
                .map(shard -> errors.getOrDefault(shard.id(), shard.name() + ": the orders have not filled"))
                .toList();
    }

    private static List<Directory.Shard> withPosition(Commands commands, List<Directory.Shard> shards)
            throws IOException {
        return commands.query(cell -> shards.stream()
                .filter(shard -> cell.status(shard)
                        .map(status -> Math.abs(status.positionLots()) >= status.stepLots())
                        .orElse(true))
                .toList());
    }
}
