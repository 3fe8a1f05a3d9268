package io.lockstep.simulation.recovery;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.simulation.world.LedgerComparison;
import io.lockstep.simulation.world.ModelledGateway;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Checks that a restore leaves an unowned position its protection at the venue, and no unmanaged stop there (RECOVERED). */
final class LostBackstopWatch {
    private final World world;

    /** By shard, the net positions that backstops covered in full. */
    private final Map<Integer, Long> covered = new HashMap<>();

    /** By shard, the trigger price of the farthest of those backstops. */
    private final Map<Integer, Long> farthestTicks = new HashMap<>();

    /** To be created just before the restore. */
    LostBackstopWatch(World world) {
        this.world = world;
        for (int id = 0; id < TradedWorld.SHARDS; id++) {
            final Shard shard = world.engine().shards().get(id);
            final long lots = backstops(shard).values().stream()
                    .filter(each -> each.goal() != SyntheticOrder.Goal.CANCEL)
                    .mapToLong(SyntheticOrder::leavesLots)
                    .sum();
            if (lots > 0
                    && Math.abs(shard.position().lots()) - lots
                            < shard.instrument().quantityStepLots()) {
                covered.put(id, shard.position().lots());
                for (SyntheticOrder each : backstops(shard).values()) {
                    farthestTicks.merge(
                            id, each.terms().triggerTicks(), shard.position().lots() > 0 ? Math::min : Math::max);
                }
            }
        }
    }

    /** Empty once the recovery is complete. */
    List<String> findings() {
        if (!world.isCalm()
                || !LedgerComparison.differences(world.engine(), world.venue()).isEmpty()) {
            return List.of("the cell has not reconciled");
        }
        final List<String> found = new ArrayList<>();
        final Set<String> unmanaged = new TreeSet<>(world.venue().openStops());
        for (int id = 0; id < TradedWorld.SHARDS; id++) {
            final Shard shard = world.engine().shards().get(id);
            final Map<String, SyntheticOrder> backstops = backstops(shard);
            unmanaged.removeAll(backstops.keySet());
            final long lots = backstops.values().stream()
                    .mapToLong(SyntheticOrder::leavesLots)
                    .sum();
            backstops.forEach((name, each) -> {
                if (isLoosened(each)) {
                    found.add("the backstop " + name + " is beyond those from before the restore");
                }
            });
            if (lots < requiredLots(shard)) {
                found.add("backstops cover " + lots + " of " + requiredLots(shard) + " lots on shard " + id);
            }
        }
        unmanaged.forEach(name -> found.add("the stop " + name + " stays at the venue"));
        return found;
    }

    /** A strategy may move its own stop away, so only the shared part is checked. */
    private boolean isLoosened(SyntheticOrder backstop) {
        final Shard shard = backstop.shard();
        return backstop.strategyId() == SyntheticOrder.NO_STRATEGY
                && requiredLots(shard) > 0
                && backstop.side().sign()
                                * (backstop.terms().triggerTicks() - farthestTicks.getOrDefault(shard.shardId(), 0L))
                        > 0;
    }

    /** A strategy may remove its own stop, so its part counts only while it has one. */
    private long requiredLots(Shard shard) {
        final long netLots = shard.position().lots();
        if (covered.getOrDefault(shard.shardId(), 0L) != netLots) {
            return 0;
        }
        // A backstop must reach the venue's minimum at its trigger price.
        final long ticks =
                Math.min(shard.book().bidTicks(), farthestTicks.getOrDefault(shard.shardId(), Long.MAX_VALUE));
        long lots = 0;
        for (OwnedPosition part : new Protection(world.engine()).positions(shard)) {
            if ((part.strategyId() == SyntheticOrder.NO_STRATEGY || part.stopTicks() > 0)
                    && !Protection.isBelowMinimum(shard, part.lots(), ticks)) {
                lots += Math.max(0, Long.signum(netLots) * part.lots());
            }
        }
        return Math.min(lots, Math.abs(netLots));
    }

    /** Those that both the engine and the venue have, by client order id. */
    private Map<String, SyntheticOrder> backstops(Shard shard) {
        final Map<String, SyntheticOrder> all = new HashMap<>();
        for (SyntheticOrder each = shard.backstops().first();
                each != null;
                each = world.engine().orders().after(each)) {
            all.put(
                    new ClientOrderId(
                                    ModelledGateway.CELL,
                                    shard.shardId(),
                                    each.orderId(),
                                    ClientOrderId.STOP_ATTEMPT,
                                    each.attempt().ownerId())
                            .text(),
                    each);
        }
        all.keySet().retainAll(world.venue().openStops());
        return all;
    }
}
