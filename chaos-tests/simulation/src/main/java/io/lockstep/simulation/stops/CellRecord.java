package io.lockstep.simulation.stops;

import io.lockstep.codecs.outbox.RiskLimit;
import io.lockstep.codecs.outbox.RiskLimitChangedDecoder;
import io.lockstep.codecs.outbox.StateCause;
import io.lockstep.codecs.outbox.TradingState;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.TradedWorld;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All that the checker has learned from one history of the log. */
final class CellRecord {
    final Setup setup;
    final Verdicts verdicts;
    final Restrictions restrictions = new Restrictions();
    final List<ShardRecord> shards;
    final LostHistory lost = new LostHistory();
    /** Including those that have ended, since a fill can be late. */
    final Map<Long, Order> orders = new HashMap<>();

    /** The behaviour level before the current input. */
    int level;

    CellRecord(Setup setup, ClusterObserver observer) {
        this.setup = setup;

        shards = IntStream.range(0, TradedWorld.SHARDS)
                .mapToObj(id -> new ShardRecord(id, setup))
                .toList();
        verdicts = new Verdicts(observer, setup.checksFromStart(), () -> describe(observer));
    }

    private void describe(ClusterObserver observer) {
        holdings()
                .filter(holding -> holding.units != 0 || !holding.orders.isEmpty())
                .forEach(holding -> {
                    observer.onNote("checker: " + holding + " holds " + holding.lots() + " lots; unowned "
                            + holding.shard.unownedLots() + ", bid " + holding.shard.bidTicks);
                    holding.orders.forEach(order -> observer.onNote("checker:   " + order.details()));
                });
    }

    boolean checksOutcomes() {
        return level >= setup.outcomeLevel();
    }

    Stream<Holding> holdings() {
        return shards.stream().flatMap(shard -> shard.holdings.stream());
    }

    Stream<ShardRecord> ofAccount(int accountId) {
        return shards.stream().filter(shard -> TradedWorld.account(shard.id) == accountId);
    }

    Stream<ShardRecord> ofInstrument(int instrumentId) {
        return shards.stream().filter(shard -> shard.instrumentId == instrumentId);
    }

    Order add(Order order) {
        orders.put(order.id, order);
        order.holding.orders.add(order);
        return order;
    }

    void onState(Restrictions.Area area, TradingState state, StateCause cause) {
        restrictions.onState(area, state, cause);
        if (state == TradingState.HALTED) {
            holdings().filter(area::covers).forEach(holding -> holding.orders.forEach(Order::onEntriesCancelled));
        }
        if (cause == StateCause.LOG_LOSS || cause == StateCause.SEND_JOURNAL_LOSS || cause == StateCause.DIFFERENCE) {
            shards.stream()
                    .filter(shard -> area.covers(shard.holding(Holding.OPERATOR)))
                    .forEach(ShardRecord::awaitConfirmation);
        } else if ((cause == StateCause.DAILY_LOSS || cause == StateCause.DRAWDOWN)
                && restrictions.closesOnLoss(area)) {
            holdings().filter(area::covers).forEach(holding -> {
                holding.toCloseLots = Math.abs(holding.lots());
                holding.isClosingOnLoss = true;
            });
        }
    }

    void onLimit(RiskLimitChangedDecoder change) {
        holdings()
                .flatMap(holding -> holding.orders.stream())
                .forEach(order -> order.hasReachedBackstop = BackstopRules.hasReached(order, restrictions));
        restrictions.onLimit(change);
        final Restrictions.Area area = new Restrictions.Area(change.scopeKind(), change.scopeId());
        if (change.limitKind() == RiskLimit.CLOSE_ON_LOSS && !restrictions.closesOnLoss(area)) {
            // A close that a kill has held back is no longer wanted. One that has begun must still finish.
            holdings()
                    .filter(holding -> holding.isClosingOnLoss && area.covers(holding))
                    .forEach(holding ->
                            holding.toCloseLots = Math.min(holding.toCloseLots, holding.dueLots(holding.exitSide())));
        }
    }

    Set<Exemption> obstacles(Holding holding) {
        return restrictions.obstacles(holding, verdicts.nowNs());
    }

    static int sign(Enum<?> side) {
        return side.name().equals("BUY") ? 1 : -1;
    }
}
