package io.lockstep.clusternode.maintenance;

import io.lockstep.clusternode.NodeConfig;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The oldest log position that others may need from this member: the last snapshot of each other member, and of the backup. */
final class RetentionFloor implements LongSupplier {
    private static final Logger LOG = LoggerFactory.getLogger(RetentionFloor.class);
    private static final long WARN_EVERY_NS = TimeUnit.HOURS.toNanos(1);

    private final NodeConfig config;

    /** The members, then the backup. */
    private final ClusterAddress all;

    private long warnedNs = System.nanoTime() - WARN_EVERY_NS;

    RetentionFloor(NodeConfig config) {
        this.config = config;
        final ClusterAddress cluster = config.members().seenFrom(config.id());
        final List<String> addresses = new ArrayList<>(cluster.members());
        if (config.backup() != null) {
            addresses.add(config.backup().toString());
        }
        all = new ClusterAddress(addresses, cluster.egressHost());
    }

    /** 0 where one of them does not answer: it may be down for long, and needs what it missed. */
    @Override
    public long getAsLong() {
        final Map<Integer, MemberStatus> statuses = StatusPages.ask(all);
        final List<String> silent = new ArrayList<>();
        long needed = Long.MAX_VALUE;
        for (int id = 0; id < all.members().size(); id++) {
            if (id != config.id()) {
                final Optional<Long> snapshot =
                        Optional.ofNullable(statuses.get(id)).map(MemberStatus::snapshotPosition);
                needed = Math.min(needed, snapshot.orElse(0L));
                if (snapshot.isEmpty()) {
                    final String name = id < config.members().count() ? "member " + id : "the backup";
                    silent.add(name + " (http://" + all.status(id) + "/status)");
                }
            }
        }
        warn(silent);
        return needed;
    }

    private void warn(List<String> silent) {
        if (!silent.isEmpty() && System.nanoTime() - warnedNs >= WARN_EVERY_NS) {
            warnedNs = System.nanoTime();
            LOG.warn(
                    "old log segments are retained, because the status of these members is unavailable: {}. Start"
                            + " them, and check that their status port is reachable from here (setting http-host)",
                    String.join(", ", silent));
        }
    }
}
