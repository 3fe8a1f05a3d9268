package io.lockstep.process.log;

import io.lockstep.codecs.CellIdentity;
import io.lockstep.process.HostPort;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusJson;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A member's {@code /bots}: the bots that every runner of the deployment runs.
 *
 * @param isCurrent whether the member leads and has replayed its log
 * @param timeNs the log's time, which exposes a deposed leader
 */
public record DeployedBots(String cellIdentity, boolean isCurrent, long timeNs, List<Bot> bots) {
    public static final String ROUTE = "/bots";

    /** The runner to which the log assigns these bots. */
    public static final String ALL_RUNNERS = "all";

    public record Bot(String name, int version, String digest, boolean isStarted) {}

    /** Returns the first current response, so that a dead member delays nothing. */
    public static DeployedBots query(ClusterAddress cluster, StatusClient http) throws IOException {
        final CompletableFuture<Optional<DeployedBots>> first = new CompletableFuture<>();
        final AtomicInteger pending = new AtomicInteger(cluster.members().size());
        for (int id = 0; id < cluster.members().size(); id++) {
            final HostPort member = HostPort.parse("members", cluster.status(id));
            Thread.startVirtualThread(() -> {
                try {
                    http.page(member, ROUTE)
                            .flatMap(json -> StatusJson.read(json, DeployedBots.class))
                            .filter(each -> each.isCurrent
                                    && (cluster.cellIdentity() == CellIdentity.NONE
                                            || CellIdentity.format(cluster.cellIdentity())
                                                    .equals(each.cellIdentity)))
                            .ifPresent(each -> first.complete(Optional.of(each)));
                } finally {
                    if (pending.decrementAndGet() == 0) {
                        first.complete(Optional.empty());
                    }
                }
            });
        }
        return first.join()
                .orElseThrow(
                        () -> new IOException(
                                "no leader lists the cell's bots: check that the members run this release, and that their status ports are reachable"));
    }

    public Optional<Bot> find(String name) {
        return bots.stream().filter(bot -> bot.name.equals(name)).findFirst();
    }
}
