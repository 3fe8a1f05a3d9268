package io.lockstep.gatewayingress.command;

import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Whether every member has the snapshot that was asked for. The cluster answers when it has agreed to take one; when a member has
 * it whole, its status page says so.
 */
final class SnapshotRequest {

    private final ClusterAddress cluster;
    private final long askedAt;
    private List<Integer> missing;

    /**
     * Before it is asked for.
     *
     * @throws IOException where it would not be taken
     */
    SnapshotRequest(ClusterAddress cluster) throws IOException {
        this.cluster = cluster;
        final Collection<MemberStatus> statuses = StatusPages.ask(cluster).values();
        if (statuses.stream().anyMatch(MemberStatus::areDisksNearlyFull)) {
            throw new IOException(
                    "the disks of most members are nearly full, and a snapshot might not fit. Free disk space first");
        }
        missing = IntStream.range(0, cluster.members().size()).boxed().toList();
        askedAt = statuses.stream()
                .mapToLong(MemberStatus::commitPosition)
                .max()
                .orElse(Long.MAX_VALUE); // nobody says: then nobody's snapshot is known to be a later one
    }

    /** Asks the members. */
    boolean isDone() {
        final Map<Integer, MemberStatus> statuses = StatusPages.ask(cluster);
        final List<Integer> without = new ArrayList<>();
        for (final int id : missing) {
            final Optional<Long> taken = Optional.ofNullable(statuses.get(id)).map(MemberStatus::snapshotPosition);
            if (taken.isEmpty() || taken.get() < askedAt) {
                without.add(id);
            }
        }
        missing = without;
        return missing.isEmpty();
    }

    /** @throws IOException that names those of whom it is not known */
    void mustBeDone() throws IOException {
        if (!missing.isEmpty()) {
            throw new IOException(
                    "the cluster took a snapshot, but these members have not confirmed it: "
                            + missing.stream()
                                    .map(id -> id + " (http://" + cluster.status(id) + "/status)")
                                    .collect(Collectors.joining(", "))
                            + ". Check that they are running and that their status page is reachable from here (setting http-host), then repeat the command");
        }
    }
}
