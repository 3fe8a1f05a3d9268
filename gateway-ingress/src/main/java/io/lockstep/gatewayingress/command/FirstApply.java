package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.commands.cell.Directory;
import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Records the progress of a cell's first {@code apply}, so that the next {@code up} or {@code apply} finishes an interrupted one. The log
 * cannot tell a strategy that was never started from one that an operator has stopped.
 *
 * @param file exists until the apply is complete, and lists the strategies that it has started; null records nothing
 */
public record FirstApply(@Nullable Path file) {
    static final FirstApply NONE = new FirstApply(null);

    public static FirstApply of(Deployment cell) {
        return Files.isWritable(cell.dataDir()) ? new FirstApply(cell.dataDir().resolve("first-apply")) : NONE;
    }

    public boolean isUnfinished() {
        return file != null && Files.exists(file);
    }

    /** Begins the record for a new cell. Drops it if a strategy was started by other means, such as an apply on another machine. */
    void update(Directory directory) throws IOException {
        if (file != null && directory.shards().isEmpty()) {
            DurableFiles.replace(file, new byte[0]);
        }
        for (final Directory.Strategy strategy : directory.strategies()) {
            if (!strategy.isStopped() && hasYetToStart(strategy.name())) {
                finish();
            }
        }
    }

    boolean hasYetToStart(String strategy) throws IOException {
        return file != null && isUnfinished() && !Files.readAllLines(file).contains(strategy);
    }

    /** Before the command is sent: in doubt, a strategy stays stopped. */
    void onStart(String strategy) throws IOException {
        if (file != null && isUnfinished()) {
            DurableFiles.replace(file, (Files.readString(file) + strategy + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    void finish() throws IOException {
        if (file != null && Files.deleteIfExists(file)) {
            DurableFiles.force(file.resolveSibling("."));
        }
    }
}
