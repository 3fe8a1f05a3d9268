package io.lockstep.simulation.hedge;

import io.lockstep.process.status.StatusJson;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.Behaviour;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/** Runs hedge worlds, and adds up their results. Thread-safe. */
public final class HedgeWorlds {
    /** The highest value of any world. */
    private record Worst(BigDecimal value, long seed) {
        Worst max(BigDecimal other, long otherSeed) {
            final int order = other.compareTo(value);
            return order > 0 || (order == 0 && (seed == 0 || otherSeed < seed)) ? new Worst(other, otherSeed) : this;
        }
    }

    private record Summary(
            long worlds,
            Map<HedgeEvent, Long> events,
            long failedHedges,
            Worst longestUnreportedSeconds,
            Worst highestFailedHedgeCostUsdt,
            List<String> failures) {}

    private final int level;
    private final Map<HedgeEvent, Long> events = new EnumMap<>(HedgeEvent.class);
    private final Map<Long, String> failures = new TreeMap<>();
    private long worlds;
    private long failedHedges;
    private Worst unreported = new Worst(BigDecimal.ZERO, 0);
    private Worst cost = new Worst(BigDecimal.ZERO, 0);

    public HedgeWorlds(int level) {
        this.level = level;
    }

    /** @param story takes the events, the venues' fills and the engine's outputs */
    public void run(long seed, @Nullable Consumer<String> story) {
        final SplittableRandom random = new SplittableRandom(seed);
        final HedgePlan plan = HedgePlan.draw(random.split(), level >= Behaviour.HEDGED_POSITIONS.level());
        final Path directory = newDirectory();
        try (HedgeCell cell = new HedgeCell(plan, level, random.split(), directory, story)) {
            final HedgeWorld world = new HedgeWorld(cell, random);
            try {
                world.run();
            } catch (RuntimeException e) {
                fail(seed, cell, e instanceof IllegalStateException ? e.getMessage() : e.toString());
            }
            add(seed, world);
        } finally {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    private static Path newDirectory() {
        try {
            return Files.createTempDirectory("lockstep-hedge");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void fail(long seed, HedgeCell cell, @Nullable String what) {
        failures.put(
                seed,
                "--seed %d, after %d s: %s (%s, legs %s %s and %s %s)"
                        .formatted(
                                seed,
                                (cell.time.nowNs() - VirtualTime.START_NS) / VirtualTime.SECOND,
                                what,
                                cell.plan.owner(),
                                coins(cell.first),
                                cell.first.events,
                                coins(cell.second),
                                cell.second.events));
    }

    private static String coins(Leg leg) {
        return BigDecimal.valueOf(leg.units(), 8).stripTrailingZeros().toPlainString();
    }

    private synchronized void add(long seed, HedgeWorld world) {
        worlds++;
        world.events.forEach(event -> events.merge(event, 1L, Long::sum));
        failedHedges += world.checker.failedHedges;
        unreported = unreported.max(
                BigDecimal.valueOf(world.checker.longestUnreportedNs, 9).setScale(2, RoundingMode.UP), seed);
        cost = cost.max(BigDecimal.valueOf(world.checker.failedCostUnits, 8).setScale(2, RoundingMode.UP), seed);
    }

    public synchronized List<String> failures() {
        return List.copyOf(failures.values());
    }

    public synchronized String json() {
        return StatusJson.write(new Summary(worlds, events, failedHedges, unreported, cost, failures()));
    }

    public synchronized String text() {
        final List<String> lines = new ArrayList<>();
        events.forEach((event, count) -> lines.add("%,8d %s".formatted(count, event)));
        lines.addAll(failures.values());
        lines.add("longest unreported imbalance: %s s (seed %d)".formatted(unreported.value, unreported.seed));
        lines.add("highest cost of failed hedges in one world: %s USDT (seed %d); %d hedges failed in all"
                .formatted(cost.value, cost.seed, failedHedges));
        lines.add(worlds + " hedge worlds, " + failures.size() + " failed");
        return String.join("\n", lines);
    }
}
