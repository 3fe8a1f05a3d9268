package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ScopeRetiredEncoder;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.commands.CancelAll;
import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.Retire;
import io.lockstep.simulation.harm.ApiView;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.IdleShards;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** The steps by which a pair leaves the cell and returns. The engine rejects those that come too early. */
record PairRotation(World world, Console console, Traders traders, int shardId) {
    void drop() {
        for (StrategySlot slot : strategies()) {
            if (slot.portfolio() == null) {
                traders.command(slot.strategyId(), StrategyAction.STOP);
            } else if (slot.strategyId() != Traders.HOOK) {
                traders.select(slot.strategyId(), otherShards(slot));
            }
        }
        console.send(CancelAll.class, "shard=" + shardId + " keepExits");
        console.send(ClosePosition.class, "shard=" + shardId);
    }

    void retire() {
        for (StrategySlot slot : strategies()) {
            if (slot.portfolio() == null) {
                console.send(Retire.class, "strategy=" + slot.strategyId());
            } else {
                traders.definePortfolio(slot.strategyId(), otherShards(slot));
            }
        }
        world.desk()
                .say(world.desk()
                        .begin(new ScopeRetiredEncoder())
                        .scopeKind(Scope.SHARD)
                        .scopeId(shardId));
        world.market().release(this::isDormant);
    }

    void add() {

        world.desk()
                .say(world.desk()
                        .begin(new ShardDefinedEncoder())
                        .shardId(shardId)
                        .accountId(TradedWorld.account(shardId))
                        .instrumentId(world.market().instrument(shardId))
                        .positionSide(TradedWorld.side(shardId, world.market().isHedged())));
        traders.definePortfolios();
        Traders.PORTFOLIOS.forEach(id -> traders.select(id, List.of()));
        traders.select(Traders.BOT, List.of());
    }

    private boolean isDormant(int instrumentId) {
        return IntStream.range(0, TradedWorld.SHARDS)
                .filter(id -> world.market().instrument(id) == instrumentId)
                .mapToObj(world.engine().shards()::find)
                .allMatch(shard -> shard != null && IdleShards.isDormant(shard));
    }

    private List<StrategySlot> strategies() {
        return IntStream.range(0, Traders.COUNT)
                .filter(id -> new ApiView(world.engine()).trades(id, shardId))
                .mapToObj(
                        id -> Objects.requireNonNull(world.engine().strategies().find(id)))
                .toList();
    }

    private List<Integer> otherShards(StrategySlot slot) {
        return IntStream.range(0, slot.shards().end())
                .mapToObj(i -> slot.shards().get(i).shardId())
                .filter(id -> id != shardId)
                .toList();
    }
}
