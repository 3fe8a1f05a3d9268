package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the venue what became of an order that is in doubt. */
final class Inquiry implements Doubts.Investigation {

    private static final Logger LOG = LoggerFactory.getLogger(Inquiry.class);

    private final VenueSession session;
    private final Map<Integer, VenueShard> shards;
    private final TradeReader tradeReader;
    private final FillCompletion completion;
    private final Supplier<KnownOrders> orders;

    /** @param shards of the account, by number; looked at, not changed */
    Inquiry(
            VenueSession session,
            Map<Integer, VenueShard> shards,
            TradeReader tradeReader,
            FillCompletion completion,
            Supplier<KnownOrders> orders) {
        this.completion = completion;
        this.session = session;
        this.shards = shards;
        this.tradeReader = tradeReader;
        this.orders = orders;
    }

    @Override
    public boolean isPossible() {
        return session.isReady() && !session.isHeldUp();
    }

    @Override
    public void query(long nowNs, AttemptId id) {
        ofShard(
                id,
                shard -> session.query(nowNs, id, shard, answer -> {
                    if (id.isStop()
                            && answer instanceof VenueAnswer.Refused<VenueOrder> refused
                            && refused.code() == session.unknownOrderCode()) {
                        searchOpenOrders(orders.get().nowNs(), id, shard, answer);
                    } else {
                        orders.get().onQueried(id, answer);
                    }
                }));
    }

    /** Venues have reported a stop as unknown while it was still open, so the lists must agree. */
    private void searchOpenOrders(long nowNs, AttemptId id, VenueShard shard, VenueAnswer<VenueOrder> unknown) {
        final Consumer<VenueAnswer<VenueOrder>> then = answer -> orders.get().onQueried(id, answer);
        final Consumer<List<VenueOrder>> search = open -> then.accept(open.stream()
                .filter(order ->
                        tradeReader.attempt(shard, order.clientOrderId()).equals(id))
                .findFirst()
                .<VenueAnswer<VenueOrder>>map(VenueAnswer.Ok::new)
                .orElse(unknown));
        session.openOrdersAndStops(nowNs, shard, VenueAnswer.onOk(search, then));
    }

    @Override
    public void readTrades(long nowNs, AttemptId id, Runnable then, Runnable failed) {
        ofShard(id, shard -> tradeReader.read(nowNs, shard, then, failed));
    }

    @Override
    public void readTrades(long nowNs, AttemptId id, VenueOrder order, Runnable then, Runnable failed) {
        ofShard(id, shard -> completion.complete(nowNs, shard, id, order, then, failed));
    }

    private void ofShard(AttemptId id, Consumer<VenueShard> act) {
        final VenueShard shard = shards.get(id.shardId());
        if (shard != null) {
            act.accept(shard);
        }
    }

    @Override
    public boolean lacksFills(AttemptId id, VenueOrder order) {
        final VenueShard shard = shards.get(id.shardId());
        return shard != null
                && tradeReader.unreadable().affects(Kind.FILL, shard)
                && !orders.get().hasAllFills(id, shard, order);
    }

    @Override
    public void found(AttemptId id, VenueOrder order) {
        orders.get().tell(id, order);
    }

    @Override
    public void absent(AttemptId id) {
        LOG.info("{} is unknown to the venue", id);
        orders.get().absent(id);
    }
}
