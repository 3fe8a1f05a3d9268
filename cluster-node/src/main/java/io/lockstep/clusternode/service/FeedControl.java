package io.lockstep.clusternode.service;

import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.lockstep.clusternode.NodeState;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Sends the cell's {@link MarketNeeds} to the feeds. On nearly full disks it disconnects them when the remaining prices have used their
 * budget, because orders and elections need the rest.
 */
final class FeedControl {
    /**
     * Below this level, a leader of an older release could follow, and would never lift a restriction. Feeds also begin to batch
     * their inputs when they get the needs.
     */
    private static final int NEEDS_LEVEL = 8;

    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final NodeState node;
    private final MarketNeeds needs = new MarketNeeds();
    private final RulesHints hints = new RulesHints();
    private long lastPositionWithSpace;
    private long publishedNs;

    FeedControl(NodeState node) {
        this.node = node;
    }

    void onTimer(Cluster cluster, EngineState state, long nowNs) {
        final boolean hasSpace = state.disks().ofMajority() != DiskSpace.HARDLY_ANY;
        final boolean hasNeeds = state.levels().current() >= NEEDS_LEVEL;
        if (hasSpace || lastPositionWithSpace == 0) {
            lastPositionWithSpace = cluster.logPosition();
        }
        node.admitFeeds(hasSpace || (hasNeeds && cluster.logPosition() - lastPositionWithSpace < node.priceBudget()));
        if (cluster.role() != Cluster.Role.LEADER) {
            return;
        }
        if (!node.admitsFeeds()) {
            forEachFeed(cluster, ClientSession::close);
        } else if (hasNeeds && (Math.abs(nowNs - publishedNs) >= INTERVAL_NS || needs.isUrgent(state))) {
            publish(cluster, state, nowNs);
        }
    }

    void onMessage(Cluster cluster, EngineState state, long nowNs, DirectBuffer input, int offset, int length) {
        final DirectBuffer hint =
                cluster.role() == Cluster.Role.LEADER ? hints.after(state, input, offset, length) : null;
        if (hint != null) {
            forEachFeed(cluster, feed -> feed.offer(hint, 0, hint.capacity()));
        }
        if (needs.isUrgent(state) && cluster.role() == Cluster.Role.LEADER) {
            publish(cluster, state, nowNs);
        }
    }

    private void publish(Cluster cluster, EngineState state, long nowNs) {
        publishedNs = nowNs;
        needs.publish(state, (message, length) -> forEachFeed(cluster, feed -> feed.offer(message, 0, length)));
    }

    private static void forEachFeed(Cluster cluster, Consumer<ClientSession> action) {
        for (final ClientSession session : cluster.clientSessions()) {
            if (!session.isClosing() && Principals.role(session.encodedPrincipal()) == Role.FEED) {
                action.accept(session);
            }
        }
    }
}
