package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.SignalReceivedEncoder;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** A webhook sender whose signals are sometimes repeated, reordered, late, too large or without a stop. */
final class RandomSignals {
    private static final int RECENT = 6;

    private record Signal(int shardId, long timeNs, long lots, long stopTicks) {}

    private final World world;

    private final List<Signal> sent = new ArrayList<>();
    private boolean takesProfits;

    RandomSignals(World world) {
        this.world = world;
    }

    void useTakeProfits() {
        takesProfits = true;
    }

    /** Returns a description. */
    String send(int shardId, SplittableRandom random) {
        final boolean isRepeated = !sent.isEmpty() && random.nextInt(3) == 0;
        final Signal signal = isRepeated
                ? sent.get(random.nextInt(Math.max(0, sent.size() - RECENT), sent.size()))
                : next(shardId, random);
        sent.add(signal);
        return send(signal);
    }

    /** A valid signal for a small long position. Returns a description. */
    String enter(int shardId) {
        return send(
                new Signal(shardId, world.time().nowNs(), 200, world.market().bidTicks(shardId) * 99 / 100));
    }

    private String send(Signal signal) {
        world.desk()
                .say(world.desk()
                        .begin(new SignalReceivedEncoder())
                        .strategyId(Traders.HOOK)
                        .shardId(signal.shardId())
                        .timeNs(signal.timeNs())
                        .positionLots(signal.lots())
                        .stopTicks(signal.stopTicks())
                        .takeProfitTicks(
                                takesProfits && signal.stopTicks() > 0
                                        ? 2 * world.market().bidTicks(signal.shardId()) - signal.stopTicks()
                                        : 0));
        return "the hook targets " + TradedWorld.quantity(signal.lots()) + " on shard " + signal.shardId() + ", stop "
                + TradedWorld.price(signal.stopTicks());
    }

    private Signal next(int shardId, SplittableRandom random) {

        final int side = TradedWorld.isSpot(shardId) || random.nextBoolean() ? 1 : -1;
        final long ticks = world.market().bidTicks(shardId);
        final long ageNs = rarely(random) ? random.nextLong(-5, 10) * VirtualTime.SECOND : 0;
        final long lots = rarely(random) ? 0 : random.nextLong(100, rarely(random) ? 100_000 : 600);
        final long stopTicks = rarely(random) ? 0 : ticks - side * random.nextLong(ticks / 1_000, ticks / 100);
        return new Signal(shardId, world.time().nowNs() - ageNs, side * lots, stopTicks);
    }

    private static boolean rarely(SplittableRandom random) {
        return random.nextInt(6) == 0;
    }
}
