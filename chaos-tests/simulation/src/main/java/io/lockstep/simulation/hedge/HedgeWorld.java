package io.lockstep.simulation.hedge;

import static io.lockstep.simulation.world.VirtualTime.SECOND;

import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** 90 s of changing targets and overlapping events. Then everything is healed, and the position must reach a target and exit. */
final class HedgeWorld {
    private static final long DURATION_NS = 90 * SECOND;
    private static final long TIMEOUT_NS = 180 * SECOND;

    final HedgeChecker checker;
    /** Those that have begun. */
    final List<HedgeEvent> events = new ArrayList<>();

    private final HedgeCell cell;
    private final SplittableRandom random;
    private final Incidents incidents;
    private final List<Ending> endings = new ArrayList<>();
    private long retargetNs;

    private record Ending(long dueNs, HedgeEvent event, Leg leg, Runnable action) {}

    HedgeWorld(HedgeCell cell, SplittableRandom random) {
        this.cell = cell;
        this.random = random;
        checker = new HedgeChecker(cell);
        incidents = new Incidents(cell, checker, random.split());
    }

    /** @throws IllegalStateException at the first violation */
    void run() {
        cell.start();
        HedgeOwners.define(cell, random);
        await(
                "both gateways trade",
                () -> cell.legs.stream()
                        .allMatch(leg -> leg.isConnected()
                                && leg.shard().account().bookmark().exists()));
        incidents.resume();
        // A world has few kinds of events, so that they repeat and overlap.
        final List<HedgeEvent> kinds = Stream.concat(
                        random.ints(random.nextInt(2, 8), 0, HedgeEvent.values().length)
                                .mapToObj(i -> HedgeEvent.values()[i]),
                        Stream.of(HedgeEvent.REJECTIONS).limit(random.nextInt(2)))
                .toList();
        final long maxGapNs = HedgePlan.pick(random, 4, 10, 30) * SECOND;
        while (cell.time.nowNs() < VirtualTime.START_NS + DURATION_NS) {
            incidents.backUp();
            pass(random.nextLong(maxGapNs), () -> false);
            if (random.nextInt(3) > 0) { // between a fill and its hedge
                final long units = cell.first.units();
                pass(5 * SECOND, () -> cell.first.units() != units);
                pass(random.nextInt(2) * HedgeCell.TICK_NS, () -> false);
            }
            begin(kinds.get(random.nextInt(kinds.size())), random.nextInt(5) < 2 ? cell.first : cell.second);
        }
        finish();
    }

    private void begin(HedgeEvent event, Leg leg) {
        if (incidents.isPossible(event, leg)) {
            cell.log.note("EVENT " + event + " on leg " + leg.id);
            events.add(event);
            leg.events.add(event);
            endings.add(new Ending(
                    cell.time.nowNs() + random.nextLong(HedgePlan.pick(random, 4, 15, 40) * SECOND),
                    event,
                    leg,
                    incidents.begin(event, leg)));
        }
    }

    private void finish() {
        retargetNs = Long.MAX_VALUE;
        await("all events end", endings::isEmpty);
        final long units = retarget(1_000);
        await("the position reaches its target", () -> {
            if (cell.time.nowNs() % (60 * SECOND) == 0) {
                incidents.removeObstacles();
            } else if (cell.time.nowNs() % (5 * SECOND) == 0) {
                incidents.resume();
            }
            return Math.abs(cell.first.units() - units)
                    <= 2 * checker.toleratedUnits()
                            + (cell.plan.owner() == HedgePlan.Owner.QUOTER ? 600 * Leg.LOT_UNITS : 0);
        });
        incidents.control(StrategyAction.GRACEFUL_EXIT);
        await(
                "the exit closes both legs",
                () -> cell.legs.stream()
                        .allMatch(leg -> leg.isBooked()
                                && Math.abs(leg.units()) < (leg.hasMinimumClose() ? leg.minUnits(cell.ticks()) : 1)));
    }

    /** Returns the signed target. */
    private long retarget(long lots) {
        final boolean isShort = cell.second.rules.isSpot()
                || (!cell.first.rules.isSpot() && cell.plan.owner() != HedgePlan.Owner.CARRY && random.nextInt(3) == 0);
        final long units = cell.first.toStep((isShort ? -lots : lots) * Leg.LOT_UNITS);
        HedgeOwners.setTarget(cell, units);
        return units;
    }

    private void await(String what, BooleanSupplier condition) {
        if (!pass(TIMEOUT_NS, condition)) {
            throw new IllegalStateException("not within 3 minutes: " + what + cell.obstacle());
        }
    }

    /** Returns whether the condition was met. The cell then has a leader. */
    private boolean pass(long durationNs, BooleanSupplier condition) {
        final long endNs = cell.time.nowNs() + durationNs;
        while (cell.time.nowNs() < endNs || !cell.log.hasLeader()) {
            cell.tick();
            checker.check();
            if (cell.log.hasLeader()) {
                operate(cell.time.nowNs());
                if (condition.getAsBoolean()) {
                    return true;
                }
            }
        }
        return false;
    }

    private void operate(long nowNs) {
        for (Ending ending : List.copyOf(endings)) {
            if (nowNs >= ending.dueNs) {
                cell.log.note("END of " + ending.event + " on leg " + ending.leg.id);
                endings.remove(ending);
                ending.leg.events.remove(ending.event);
                ending.action.run();
                incidents.liftHalts();
            }
        }
        if (nowNs % (20 * SECOND) == 0) {
            incidents.liftHalts();
        }
        if (nowNs >= retargetNs) {
            retarget(random.nextInt(6) == 0 ? 0 : random.nextInt(3_000));
            retargetNs = nowNs + random.nextLong(25 * SECOND);
        }
    }
}
