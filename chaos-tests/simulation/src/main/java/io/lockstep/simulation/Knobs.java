package io.lockstep.simulation;

import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.simulation.positions.Action;
import io.lockstep.simulation.positions.Combinations;
import io.lockstep.simulation.positions.ProgramScript;
import io.lockstep.simulation.recovery.RecoveryPlan;
import io.lockstep.simulation.world.ClusterSettings;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VenueRules;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.WorldSettings;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.venue.faults.Fault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a seed decides about its world: how it is made, which classes of faults exist in it, and what goes wrong
 * when. Each world has other ones: what never goes wrong in one leaves room for what does.
 *
 * @param attackMs how long things go wrong
 * @param isLossy whether messages between cluster and sessions are refused and lost
 * @param venueFaults what the venue does wrong now and then
 * @param broken what stays broken when all else is healed
 * @param actions what users and the market do in a position or recovery world
 * @param isLevelFixed whether the cell stays at an earlier behaviour level
 */
record Knobs(
        WorldSettings world,
        long attackMs,
        boolean isLossy,
        Set<Fault> venueFaults,
        List<FaultEvent> faults,
        Broken broken,
        List<Action> actions,
        boolean isLevelFixed) {
    /** What a world must be able to do without. */
    enum Broken {
        NOTHING,
        ONE_MEMBER_DOWN,
        ONE_MEMBER_CUT_OFF,
        ONE_MEMBER_ASLEEP,
        SECOND_GATEWAY_DOWN,
        ZOOKEEPER_DOWN
    }

    /** The first level with all the commands that position worlds send. */
    static final int FIRST_POSITION_LEVEL = 8;

    static final int FIRST_PROGRAM_LEVEL = Behaviour.HEDGED_POSITIONS.level();

    private static final long SHORTEST_MS = 20;
    private static final Set<FaultKind> UPGRADES = EnumSet.range(FaultKind.MEMBER_UPGRADED, FaultKind.LEVEL_RAISED);

    // Last digits of the seeds that have these faults.
    private static final int OLD_TAILS = 5;
    private static final int STANDSTILLS = 6;
    private static final int UPGRADE = 7;
    private static final Set<Long> RECOVERIES = Set.of(4L, 6L);

    /** The last two digits of a tenth of the seeds. No seed that was recorded with varied settings ends in them. */
    private static final Set<Long> INIT_DEFAULTS = Set.of(12L, 24L, 39L, 51L, 62L, 72L, 74L, 86L, 98L, 99L);

    static boolean hasRecovery(long seed) {
        return RECOVERIES.contains(Math.abs(seed % 10));
    }

    /** The shard with the most trading in the seed's position world. */
    static int busyShard(long seed) {
        return new SplittableRandom(seed).nextInt(TradedWorld.SHARDS);
    }

    /** Whether the seed's position world has backstops from the start. Odd seeds among these are in hedge mode. */
    static boolean hasBackstops(long seed) {
        return seed % 10 != 0 && Math.floorMod(seed, 4) >= 2;
    }

    /** Whether limit entries rest at the venue in spite of those backstops. */
    static boolean hasRestingEntries(long seed) {
        return hasBackstops(seed) && Math.floorMod(seed / 4, 3) == 0;
    }

    private static boolean hasNearLimits(long seed) {
        return Math.floorMod(seed, 25) == 22;
    }

    static Knobs of(long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final int digit = (int) Math.abs(seed % 10);
        final WorldSettings world = world(random.split(), digit == UPGRADE);
        final long attackMs = 10_000 + random.nextLong(20_000);
        final Knobs knobs = new Knobs(
                world,
                attackMs,
                random.nextInt(3) > 0,
                venueFaults(random.split()),
                faults(random.split(), attackMs),
                broken(random, world),
                hasRecovery(seed)
                        ? RecoveryPlan.draw(new SplittableRandom(seed)).actions()
                        : List.of(),
                false);
        return switch (digit) {
            case OLD_TAILS -> knobs.withMore(random, 5_000, 12_000, FaultKind.OLD_TAIL);
            case STANDSTILLS -> knobs.withMore(random, 10_000, 20_000, FaultKind.ALL_ASLEEP);
            case UPGRADE ->
                knobs.withMore(random, 1_500, 1_000, FaultKind.MEMBER_UPGRADED)
                        .withMore(random, 8_000, 1_000, FaultKind.MEMBER_SET_BACK)
                        .withMore(random, 1_500, 1, FaultKind.LEVEL_RAISED);
            default -> random.nextInt(4) == 0 ? knobs.withFullDisks(random) : knobs;
        };
    }

    /** @param hasPositions whether the seed's faults strike a position world */
    static Knobs of(long seed, boolean hasPositions) {
        return hasPositions ? of(seed).shortened().withPositions(seed) : of(seed);
    }

    /** The world that {@code simulate} runs, with all its features. The seed selects a level or an exchange that is null. */
    static Knobs of(long seed, boolean hasPositions, @Nullable Integer level, @Nullable Exchange exchange) {
        final Knobs drawn = of(seed, hasPositions).withCombinationsOf(seed);
        final Knobs knobs = (level == null ? drawn : drawn.atLevel(level)).withDefaultsOf(seed);
        return (exchange == null ? knobs.atExchangeOf(seed) : knobs.at(exchange)).withProgramsOf(seed);
    }

    /** A position world costs more for each second than a world of plain orders. */
    private Knobs shortened() {
        return withAttackMs(attackMs * 2 / 3);
    }

    /** A third of the worlds have no faults. Only those have withdrawals, because one that no gateway sees is a ledger difference. */
    private Knobs withPositions(long seed) {
        final SplittableRandom random = new SplittableRandom(Long.reverse(seed));
        final WorldSettings settings = world.withPositions(VenueRules.random(random))
                .withFirstLevel(Math.max(FIRST_POSITION_LEVEL, world.firstLevel()));
        final boolean isCalm = random.nextInt(3) == 0 && !world.isUpgradable();
        final List<Action> script = Action.script(
                random,
                attackMs,
                busyShard(seed),
                Set.of(isCalm ? Action.Kind.FAILOVER_AT_CANCEL : Action.Kind.WITHDRAWAL));
        return new Knobs(
                settings,
                attackMs,
                isLossy && !isCalm,
                isCalm ? Set.of() : venueFaults,
                isCalm ? List.of() : faults,
                Broken.NOTHING,
                hasNearLimits(seed) ? Action.withNearLimits(script, random) : script,
                false);
    }

    /** Adds features to a position world. They have their own random stream, so the worlds of stored seeds remain available without them. */
    Knobs withCombinationsOf(long seed) {
        if (!world.hasPositions()) {
            return this;
        }
        final SplittableRandom random = new SplittableRandom(Long.reverseBytes(seed));
        final WorldSettings settings = random.nextBoolean() ? world.withFeeCoin() : world;
        return new Knobs(
                random.nextBoolean() && world.isUpgradable() ? settings.withFirstLevel(Levels.NEWEST - 1) : settings,
                attackMs,
                isLossy,
                venueFaults,
                faults,
                broken,
                Combinations.addTo(actions, attackMs, busyShard(seed), random).stream()
                        // Level 9 cancels the stop of a strategy that exits by itself.
                        .filter(each -> each.kind() != Action.Kind.HANDLE_EXITS || !world.isUpgradable())
                        .toList(),
                isLevelFixed);
    }

    /** Two thirds of the seeds have random programs on further exchanges and coins in their position world. */
    static boolean hasPrograms(long seed) {
        return Math.floorMod(seed + seed / 3, 3) != 0;
    }

    /** Programs need the level with hedged positions. Half of their worlds have only the faults of their script. */
    Knobs withProgramsOf(long seed) {
        if (!world.hasPositions() || !hasPrograms(seed) || (isLevelFixed && world.firstLevel() < FIRST_PROGRAM_LEVEL)) {
            return this;
        }
        final SplittableRandom random = new SplittableRandom(Long.rotateLeft(seed, Integer.SIZE));
        final WorldSettings settings = world.withPrograms(random.nextLong())
                .withFirstLevel(isLevelFixed ? world.firstLevel() : Math.max(world.firstLevel(), Levels.NEWEST - 1));
        final boolean isCalm = random.nextInt(4) == 0 && (isLevelFixed || !settings.isUpgradable());
        final long durationMs = attackMs + 15_000;
        final Knobs extended = new Knobs(
                settings,
                durationMs,
                isLossy && !isCalm,
                isCalm ? Set.of() : venueFaults,
                isCalm ? List.of() : faults,
                broken,
                actions,
                isLevelFixed);
        return extended.withActions(
                ProgramScript.draw(random, durationMs, settings.markets(), extended.busyShardOf(seed)));
    }

    int busyShardOf(long seed) {
        return new SplittableRandom(seed).nextInt(world.markets().size());
    }

    boolean hasFaults() {
        return isLossy || !faults.isEmpty() || !venueFaults.isEmpty();
    }

    /** The same world at one behaviour level, without an upgrade. */
    Knobs atLevel(int level) {
        return new Knobs(
                world.withFirstLevel(level),
                attackMs,
                isLossy,
                venueFaults,
                faults.stream()
                        .filter(fault -> !UPGRADES.contains(fault.kind()))
                        .toList(),
                broken,
                actions,
                level < Levels.NEWEST);
    }

    /** Gives some position worlds at the newest level the settings and limits of {@code init}. */
    Knobs withDefaultsOf(long seed) {
        return world.hasPositions() && !world.isUpgradable() && INIT_DEFAULTS.contains(Math.abs(seed % 100))
                ? new Knobs(
                        world.withPositions(world.rules().withInitDefaults()),
                        attackMs,
                        isLossy,
                        venueFaults,
                        faults,
                        broken,
                        actions,
                        isLevelFixed)
                : this;
    }

    Knobs withActions(List<Action> newActions) {
        return new Knobs(world, attackMs, isLossy, venueFaults, faults, broken, newActions, isLevelFixed);
    }

    Knobs at(Exchange exchange) {
        return new Knobs(world.at(exchange), attackMs, isLossy, venueFaults, faults, broken, actions, isLevelFixed);
    }

    /** The exchanges take turns by tens, because a seed's last digit selects faults. Older builds do not know every exchange. */
    Knobs atExchangeOf(long seed) {
        return world.isUpgradable() && !world.hasPositions()
                ? this
                : at(VenueRegistry.EXCHANGES.get(Math.floorMod(seed / 10, VenueRegistry.EXCHANGES.size())));
    }

    private Knobs withFullDisks(SplittableRandom random) {
        final long meanMs = oneOf(random, 1_500, 5_000);
        return withMore(random, meanMs, 2 * meanMs, FaultKind.DISKS_FULL);
    }

    /**
     * Drawn last, so that the worlds of seeds that found something stay what they were.
     *
     * @param meanMs between two
     */
    private Knobs withMore(SplittableRandom random, long meanMs, long longestMs, FaultKind kind) {
        final List<FaultEvent> more = new ArrayList<>(faults);
        for (long atMs = random.nextLong(meanMs); atMs < attackMs; atMs += 1 + random.nextLong(2 * meanMs)) {
            more.add(new FaultEvent(atMs, kind, random.nextInt(6), SHORTEST_MS + random.nextLong(longestMs)));
        }
        more.sort(Comparator.comparingLong(FaultEvent::atMs));
        return withFaults(more);
    }

    private static WorldSettings world(SplittableRandom random, boolean isOld) {
        final ClusterSettings cluster = new ClusterSettings(
                oneOf(random, 300, 1_000, 2_000) * VirtualTime.MS,
                oneOf(random, 2, 5, 10) * VirtualTime.SECOND,
                (int) oneOf(random, 1, 3, 20),
                (int) oneOf(random, 8, 32, 256),
                (int) oneOf(random, 50, 300, 1_000, 1_000_000),
                64,
                (int) oneOf(random, 50, 500, 5_000),
                (int) oneOf(random, 10, 300, 3_000));
        return new WorldSettings(
                cluster,
                oneOf(random, 1, 2, 5) * VirtualTime.MS,
                random.nextInt(4) == 0 ? 1 : 2,
                (int) oneOf(random, 1, 4, 12),
                oneOf(random, 20, 50, 200) * VirtualTime.MS,
                (int) oneOf(random, 1_200, 6_000, 60_000),
                (int) oneOf(random, 20, 100, 1_000),
                isOld ? random.nextInt(Levels.FIRST, Levels.NEWEST) : Levels.NEWEST);
    }

    private static long oneOf(SplittableRandom random, long... values) {
        return values[random.nextInt(values.length)];
    }

    private static Set<Fault> venueFaults(SplittableRandom random) {
        final Set<Fault> faults = EnumSet.noneOf(Fault.class);
        final int inHundred = (int) oneOf(random, 0, 20, 60, 100);
        for (final Fault fault : Fault.values()) {
            if (random.nextInt(100) < inHundred) {
                faults.add(fault);
            }
        }
        return faults;
    }

    private static List<FaultEvent> faults(SplittableRandom random, long attackMs) {
        final List<FaultKind> kinds = new ArrayList<>();
        final int inHundred = (int) oneOf(random, 10, 40, 100);
        for (final FaultKind kind : EnumSet.range(FaultKind.MEMBER_KILLED, FaultKind.TRADING_HALTED)) {
            if (random.nextInt(100) < inHundred) {
                kinds.add(kind);
            }
        }
        final long meanMs = oneOf(random, 400, 1_500, 5_000);
        final long longestMs = oneOf(random, 300, 3_000, 12_000);
        final List<FaultEvent> faults = new ArrayList<>();
        for (long atMs = random.nextLong(2 * meanMs); atMs < attackMs; atMs += 1 + random.nextLong(2 * meanMs)) {
            if (!kinds.isEmpty()) {
                faults.add(new FaultEvent(
                        atMs,
                        kinds.get(random.nextInt(kinds.size())),
                        random.nextInt(6),
                        SHORTEST_MS + random.nextLong(longestMs)));
            }
        }
        return faults;
    }

    private static Broken broken(SplittableRandom random, WorldSettings world) {
        final Broken broken = Broken.values()[random.nextInt(Broken.values().length)];
        return broken == Broken.SECOND_GATEWAY_DOWN && world.gateways() == 1 ? Broken.NOTHING : broken;
    }

    Knobs withFaults(List<FaultEvent> newFaults) {
        return new Knobs(world, attackMs, isLossy, venueFaults, newFaults, broken, actions, isLevelFixed);
    }

    Knobs withVenueFaults(Set<Fault> newVenueFaults) {
        return new Knobs(world, attackMs, isLossy, newVenueFaults, faults, broken, actions, isLevelFixed);
    }

    Knobs withLossy(boolean newIsLossy) {
        return new Knobs(world, attackMs, newIsLossy, venueFaults, faults, broken, actions, isLevelFixed);
    }

    Knobs withBroken(Broken newBroken) {
        return new Knobs(world, attackMs, isLossy, venueFaults, faults, newBroken, actions, isLevelFixed);
    }

    Knobs withAttackMs(long newAttackMs) {
        return new Knobs(
                world,
                newAttackMs,
                isLossy,
                venueFaults,
                faults.stream().filter(fault -> fault.atMs() < newAttackMs).toList(),
                broken,
                actions.stream()
                        .filter(action -> action.atMs() < newAttackMs || !world.hasPositions())
                        .toList(),
                isLevelFixed);
    }
}
