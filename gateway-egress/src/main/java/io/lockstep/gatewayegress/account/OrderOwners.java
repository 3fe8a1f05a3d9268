package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Maps the venue's order ids to attempts. The id that the venue gave an attempt identifies a fill whose client order id is wrong. */
final class OrderOwners {
    /** The attempt behind an order, with order id 0 if the cell has not placed it. */
    record Owner(AttemptId id, FillOrigin origin, boolean hasFill) {}

    /** An order's id is unique only within its symbol. */
    record OrderKey(int shardId, long venueOrderId) {}

    private static final int REMEMBERED = 100_000;

    private final VenueSession session;
    private final Supplier<KnownOrders> orders;
    private final UnreadableItems unreadable;
    private final SequencedMap<OrderKey, Owner> owners = new LinkedHashMap<>();

    OrderOwners(VenueSession session, Supplier<KnownOrders> orders, UnreadableItems unreadable) {
        this.session = session;
        this.orders = orders;
        this.unreadable = unreadable;
    }

    @Nullable
    Owner find(int shardId, long venueOrderId) {
        return owners.get(new OrderKey(shardId, venueOrderId));
    }

    /** The attempt with this id at the venue, or else the named one. A working order may have reused the id of an ended one. */
    AttemptId resolve(AttemptId named, long venueOrderId) {
        final Owner known = find(named.shardId(), venueOrderId);
        if (known == null || known.id.orderId() == 0 || known.id.equals(named)) {
            return named;
        }
        return orders.get().isWorked(named) && !orders.get().isWorked(known.id) ? named : known.id;
    }

    void learn(long venueOrderId, Owner owner) {
        if (venueOrderId == 0) {
            return;
        }
        final OrderKey key = new OrderKey(owner.id.shardId(), venueOrderId);
        final Owner known = owners.put(key, owner);
        if (known != null && known.hasFill && known.id.orderId() == 0) {
            if (owner.id.orderId() == 0) {
                owners.put(key, known);
            } else if (!owner.id.isStop()) {
                unreadable.onMisnamedFill(owner.id);
            }
        }
        if (owners.size() > REMEMBERED) {
            owners.pollFirstEntry();
        }
    }

    /** Runs an action once an order's attempt is known, or once the shard's attempts without a response have been queried. */
    void identify(VenueShard shard, AttemptId named, long venueOrderId, Runnable then) {
        final Owner known = find(shard.shardId(), venueOrderId);
        if ((known != null && known.id.orderId() != 0)
                || named.isStop()
                || orders.get().isWorked(named)) {
            then.run();
        } else {
            queryUnanswered(shard, then);
        }
    }

    /** A failed query does not hold up the fills, because exits wait for them. */
    void queryUnanswered(VenueShard shard, Runnable then) {
        final List<AttemptId> unanswered = orders.get()
                .unanswered()
                .filter(id -> id.shardId() == shard.shardId() && !id.isStop())
                .limit(Doubts.MAX_ACTIVE)
                .toList();
        if (unanswered.isEmpty()) {
            then.run();
        }
        final Set<AttemptId> pending = new HashSet<>(unanswered);
        for (final AttemptId id : unanswered) {
            session.query(orders.get().nowNs(), id, shard, answer -> {
                if (answer instanceof VenueAnswer.Ok<VenueOrder>(var order)) {
                    learn(order.venueOrderId(), new Owner(id, FillOrigin.ORDER, false));
                }
                if (pending.remove(id) && pending.isEmpty()) {
                    then.run();
                }
            });
        }
    }
}
