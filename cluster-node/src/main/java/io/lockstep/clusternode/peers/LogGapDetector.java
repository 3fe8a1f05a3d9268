package io.lockstep.clusternode.peers;

import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.clusternode.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that a member can never catch up, because the leader has purged the log that it needs next. That happens to a member
 * that starts empty or from an old backup. Aeron would retry forever.
 */
public final class LogGapDetector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogGapDetector.class);
    private static final long LOOK_EVERY_S = 5;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("left-behind").factory());
    private final NodeConfig config;
    private final DataDirectory data;

    /** @param onFound the member is to stop; its log says why */
    public LogGapDetector(NodeConfig config, DataDirectory data, BooleanSupplier takesPart, Runnable onFound) {
        this.config = config;
        this.data = data;
        final Runnable look = () -> {
            if (!takesPart.getAsBoolean() && hasGap()) {
                onFound.run();
            }
        };
        final var _ = thread.scheduleWithFixedDelay(look, LOOK_EVERY_S, LOOK_EVERY_S, TimeUnit.SECONDS);
    }

    private boolean hasGap() {
        final PeerStatusClient.Status leader = new PeerStatusClient(config).leader();
        try {
            if (leader == null || leader.logBegin() == 0 || leader.logBegin() <= end()) {
                return false;
            }
        } catch (IOException | RuntimeException e) {
            return false; // an election changes its files: the next look will tell
        }
        LOG.error(
                "this member cannot catch up: its log ends before position {}, where the leader's begins. Give it newer data with lockstep replace --id {}: ops/runbooks/damaged-log.md",
                leader.logBegin(),
                config.id());
        return true;
    }

    /** The last position that its last file has room for. */
    private long end() throws IOException {
        final Recording log = data.log();
        return log == null
                ? 0
                : log.segments().lastKey()
                        + Math.max(0, Files.size(log.segments().lastEntry().getValue()) - 1);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        CloseHelper.quietClose(() -> thread.awaitTermination(2, TimeUnit.SECONDS));
    }
}
