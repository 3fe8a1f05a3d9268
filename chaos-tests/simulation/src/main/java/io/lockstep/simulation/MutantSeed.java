package io.lockstep.simulation;

import io.lockstep.simulation.world.Checker;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The door between two class loaders: only what both have passes through it. */
public final class MutantSeed {
    private MutantSeed() {}

    /**
     * Runs one world.
     *
     * @param checkers who looks, with commas between
     * @return who saw something, with commas between; empty is well
     */
    public static String run(long seed, boolean hasPositions, boolean hasCombinations, String checkers) {
        final Set<Checker> looking = EnumSet.noneOf(Checker.class);
        List.of(checkers.split(",")).forEach(name -> looking.add(Checker.valueOf(name)));
        final Knobs knobs = Knobs.of(seed, hasPositions);
        final Outcome outcome =
                Campaign.run(new Trace(seed, hasCombinations ? knobs.withCombinationsOf(seed) : knobs), looking, null);
        return String.join(
                ",", MutantRun.seen(outcome).stream().map(Checker::name).toList());
    }
}
