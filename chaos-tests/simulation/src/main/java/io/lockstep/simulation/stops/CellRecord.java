package io.lockstep.simulation.stops;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.HashMap;
import java.util.Set;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.ClusterObserver;
import java.util.Map;
/** All that the checker has learned from one history of the log. */
final class CellRecord {
    final Setup setup;
    final Verdicts verdicts;
    final Restrictions restrictions = new Restrictions();
    final List<ShardRecord> shards;
    /** Including those that have ended, since a fill can be late. */
    final Map<Long, Order> orders = new HashMap<>();

    CellRecord(Setup setup, ClusterObserver observer) {
        this.setup = setup;
        verdicts = new Verdicts(observer, setup.checksFromStart());
        shards = IntStream.range(0, TradedWorld.SHARDS).mapToObj(id -> new ShardRecord(id, setup)).toList();
    }

    Stream<Holding> holdings() { return shards.stream().flatMap(shard -> shard.holdings.stream()); }

    Stream<ShardRecord> ofAccount(int accountId) { return shards.stream().filter(shard -> TradedWorld.account(shard.id) == accountId); }

    Stream<ShardRecord> ofInstrument(int instrumentId) { return shards.stream().filter(shard -> shard.instrumentId == instrumentId); }

    Order add(Order order) {
        orders.put(order.id, order);
        order.holding.orders.add(order);
        return order;
    }

    Set<Exemption> obstacles(Holding holding) { return restrictions.obstacles(holding, verdicts.nowNs()); }

    static int sign(Enum<?> side) { return side.name().equals("BUY") ? 1 : -1; }
}
