package io.lockstep.gatewayingress.command;

import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.StatusPages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Whether every member has the snapshot that was asked for. The cluster answers when it has agreed to take one; when a member has
 * it whole, its status page says so.
 */
final class SnapshotRequest {
    private static final String TAKEN = "snapshotPosition";
    private static final String NO_ROOM = "\"disksOfCell\":\"HARDLY_ANY\"";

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
        final Collection<String> pages = StatusPages.ask(cluster).values();
        if (pages.stream().anyMatch(page -> page.contains(NO_ROOM))) {
            throw new IOException(
                    "the disks of most members are nearly full, and a snapshot might not fit. Free disk space first");
        }
        missing = IntStream.range(0, cluster.members().size()).boxed().toList();
        askedAt = pages.stream()
                .flatMapToLong(page -> StatusPages.number(page, "commitPosition").stream())
                .max()
                .orElse(Long.MAX_VALUE); // nobody says: then nobody's snapshot is known to be a later one
    }

    /** Asks the members. */
    boolean isDone() {
        final Map<Integer, String> pages = StatusPages.ask(cluster);
        final List<Integer> without = new ArrayList<>();
        for (final int id : missing) {
            final OptionalLong taken = StatusPages.number(pages.getOrDefault(id, ""), TAKEN);
            if (taken.isEmpty() || taken.getAsLong() < askedAt) {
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
