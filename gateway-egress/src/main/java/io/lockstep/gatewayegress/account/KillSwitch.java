package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.risk.KillFiles;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.process.Transition;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.NotSentCause;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cancels what is at the venue as soon as a kill file stops it, whether the engine answers or not, and again until it has
 * ended. Each order by its own name: a request for all of a symbol would also end what others have there, and miss what is
 * still on its way. Backstops are exempt.
 */
final class KillSwitch {
    private static final Logger LOG = LoggerFactory.getLogger(KillSwitch.class);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Keeps a lease renewal short. With more, the whole account is reported as blocked. */
    private static final int MAX_REPORTED_SHARDS = 64;

    private final KillFiles files;
    private final Map<Integer, VenueShard> shards;
    private final KnownOrders orders;
    private final Cancels cancels;
    private final Set<AttemptId> killed = new HashSet<>();
    private final Queue<PlaceRequest> heldBack = new ArrayDeque<>();
    private final Consumer<PlaceRequest> late;
    private long dueNs;
    private boolean isAllStopped;
    private boolean hasFiles;

    /**
     * Nothing is stopped yet.
     *
     * @param shards of the account, by number; looked at, not changed
     * @param refused takes an order whose cancel the venue refused: where it stands must be asked for
     * @param late takes an order that was held back until it was too late to send it
     */
    KillSwitch(
            KillFiles files,
            VenueSession session,
            Map<Integer, VenueShard> shards,
            KnownOrders orders,
            Consumer<AttemptId> refused,
            Consumer<PlaceRequest> late) {
        this.late = late;
        this.files = files;
        this.shards = shards;
        this.orders = orders;
        cancels = new Cancels(
                session,
                shards,
                (id, code) -> {
                    if (!orders.isOnTheWay(id)) { // its own answer tells of it
                        refused.accept(id);
                    }
                    again(id);
                },
                this::again);
    }

    /**
     * Holds an order back that a command has stopped. The engine hears of it at the order's deadline: until the halt is in its
     * log, strategies would replace what is refused at once as fast as they can.
     *
     * @return whether it does
     */
    boolean holdsBack(PlaceRequest request) {
        final VenueShard shard = shards.get(request.id().shardId());
        return !request.id().isStop()
                && (isAllStopped || (shard != null && files.isStoppedByCommand(shard)))
                && heldBack.add(request);
    }

    /** Stops every shard for good, as a command's kill file would: the gateway is shutting down. */
    void stopAll() {
        isAllStopped = true;
        dueNs = 0;
    }

    boolean isStoppingAll() {
        return isAllStopped;
    }

    /** Reports the orders that are held back as not sent, without waiting for their deadlines. */
    void dropHeldBack() {
        while (!heldBack.isEmpty()) {
            orders.onNotSent(heldBack.remove().id(), NotSentCause.SHUTDOWN);
        }
    }

    List<Integer> killedShards() {
        if (isAllStopped) {
            return List.of(Shard.NONE);
        } else if (!hasFiles) {
            return List.of();
        }
        final List<Integer> ids = shards.values().stream()
                .filter(files::isStopped)
                .map(VenueShard::shardId)
                .toList();
        return files.isAccountStopped() || ids.size() > MAX_REPORTED_SHARDS ? List.of(Shard.NONE) : ids;
    }

    /** Whether something that is stopped may still be at the venue. */
    boolean isCancelling() {
        return !killed.isEmpty() && !Collections.disjoint(killed, orders.atVenue());
    }

    /** Another lease, or none: whoever has the next is asked what became of the orders. */
    void reset() {
        heldBack.clear();
    }

    /** @return number of cancels sent again */
    int poll(long nowNs) {
        while (!heldBack.isEmpty() && nowNs > heldBack.element().deadlineNs()) {
            late.accept(heldBack.remove());
        }
        final int repeated = cancels.poll(nowNs);
        if (nowNs >= dueNs) {
            dueNs = nowNs + LOOK_NS;
            hasFiles = files.look(nowNs);
            if (hasFiles || isAllStopped || !killed.isEmpty()) {
                look();
            }
        }
        return repeated;
    }

    private void look() {
        final Set<AttemptId> stopped = orders.atVenue();
        stopped.removeIf(id -> id.isStop() || !isStopped(id));
        killed.removeIf(id -> {
            if (!stopped.contains(id)) {
                cancels.forget(id);
            }
            return !stopped.contains(id);
        });
        stopped.removeAll(killed);
        if (!stopped.isEmpty()) {
            LOG.atLevel(Transition.level(isAllStopped))
                    .log(
                            "cancelling {} order(s) because of {}",
                            stopped.size(),
                            isAllStopped ? "the shutdown" : "a kill file");
            killed.addAll(stopped);
            stopped.forEach(cancels::cancel);
        }
    }

    private boolean isStopped(AttemptId id) {
        final VenueShard shard = shards.get(id.shardId());
        return isAllStopped || (shard != null && files.isStopped(shard));
    }

    private void again(AttemptId id) {
        if (killed.contains(id)) {
            cancels.cancel(id);
        }
    }
}
