package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.risk.KillFiles;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kill switch of a gateway that was restarted without a cluster, and so has no record of its open orders. It lists them at the venue,
 * and cancels those of this cell until none is left. Backstops are exempt. The next takeover reports the outcomes.
 */
final class OrphanedOrders {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanedOrders.class);

    /** Also the time that a starting gateway gets to reach the cluster, so that a standby leaves the active one's orders alone. */
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(5);

    private final int cell;
    private final KillFiles files;
    private final VenueSession session;
    private final List<VenueShard> shards;
    private final Set<VenueShard> queried = new HashSet<>();
    private final Set<VenueShard> cleared = new HashSet<>();
    private long dueNs;

    /** @param shards those of the gateway's previous run */
    OrphanedOrders(int cell, KillFiles files, VenueSession session, List<VenueShard> shards) {
        this.cell = cell;
        this.files = files;
        this.session = session;
        this.shards = shards;
    }

    /** To be called only before the first lease. */
    void poll(long nowNs, boolean hasCluster) {
        if (hasCluster || dueNs == 0) {
            dueNs = nowNs + PERIOD_NS;
            cleared.clear();
        } else if (nowNs >= dueNs && session.isReady()) {
            dueNs = nowNs + PERIOD_NS;
            cleared.removeIf(shard -> !files.isStopped(shard));
            for (final VenueShard shard : shards) {
                if (files.isStopped(shard) && !cleared.contains(shard) && queried.add(shard)) {
                    session.shards(List.of(shard));
                    session.openOrders(nowNs, shard, answer -> onListed(nowNs, shard, answer));
                }
            }
        }
    }

    private void onListed(long nowNs, VenueShard shard, VenueAnswer<List<VenueOrder>> answer) {
        queried.remove(shard);
        if (!(answer instanceof VenueAnswer.Ok<List<VenueOrder>>(var open)) || !files.isStopped(shard)) {
            return;
        }
        final List<AttemptId> own = open.stream()
                .map(order -> ClientOrderId.find(order.clientOrderId()))
                .filter(Objects::nonNull)
                .filter(id -> id.cell() == cell && id.shardId() == shard.shardId())
                .map(AttemptId::of)
                .filter(id -> !id.isStop())
                .toList();
        if (own.isEmpty()) {
            cleared.add(shard);
        } else {
            LOG.warn("cancelling {} earlier order(s) on {} because of a kill file", own.size(), shard.symbol());
            own.forEach(id -> session.cancel(nowNs, id, shard, _ -> {})); // the next listing checks the result
        }
    }
}
