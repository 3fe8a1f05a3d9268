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
 * Checks that every member has completed a requested snapshot. The cluster responds as soon as it has accepted the request; only a
 * member's status page reports completion.
 */
final class SnapshotRequest {

    private final ClusterAddress cluster;
    private final long askedAt;
    private List<Integer> missing;

    /**
     * To be created before the request is sent.
     *
     * @throws IOException if the disks are too full for a snapshot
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
                .orElse(Long.MAX_VALUE); // without a position, no snapshot counts as newer
    }

    /** Queries the members. */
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

    /** @throws IOException that names the members that have not confirmed it */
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
