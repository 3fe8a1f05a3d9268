package io.lockstep.simulation;

import io.lockstep.simulation.world.Checker;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The door between two class loaders: only what both have passes through it. */
public final class MutantSeed {
    /** Where a planted defect is sought. */
    enum Worlds {
        ORDERS,
        POSITIONS,
        COMBINATIONS,
        PROGRAMS
    }

    private MutantSeed() {}

    /**
     * Runs one world.
     *
     * @param checkers who looks, with commas between
     * @return who saw something, with commas between; empty is well
     */
    public static String run(long seed, String worlds, String checkers) {
        final Set<Checker> looking = EnumSet.noneOf(Checker.class);
        List.of(checkers.split(",")).forEach(name -> looking.add(Checker.valueOf(name)));
        final Knobs knobs = switch (Worlds.valueOf(worlds)) {
            case ORDERS -> Knobs.of(seed);
            case POSITIONS -> Knobs.of(seed, true);
            case COMBINATIONS -> Knobs.of(seed, true).withCombinationsOf(seed);
            case PROGRAMS -> Knobs.of(seed, true, null, null);
        };
        final Outcome outcome = Campaign.run(new Trace(seed, knobs), looking, null);
        return String.join(
                ",", MutantRun.seen(outcome).stream().map(Checker::name).toList());
    }
}
