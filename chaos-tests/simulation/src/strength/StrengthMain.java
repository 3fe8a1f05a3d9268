package io.lockstep.simulation;

import java.io.PrintStream;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataStore;
import org.pitest.mutationtest.engine.MutationDetails;

/** Measures which of the engine's branches the worlds reach, and which random mutants they kill. It is its own Java agent. */
public final class StrengthMain {
    // A little below the figures in testing.md, so that the test fails when the worlds become weaker.
    private static final int MIN_BRANCH_PERCENT = 85;
    private static final int MIN_KILLED_PERCENT = 45;

    private static final long SEED = Long.getLong("strength.seed", 1_001);
    private static final int WORLDS = Integer.getInteger("strength.worlds", 500);
    private static final int MUTANTS = Integer.getInteger("strength.mutants", 100);
    private static final int WORLDS_PER_MUTANT = Integer.getInteger("strength.tries", 16);
    private static final String ONLY = System.getProperty("strength.only", ".*");

    private static Instrumentation jvm;

    private StrengthMain() {}

    public static void premain(String options, Instrumentation instrumentation) {
        jvm = instrumentation;
    }

    /** @param args the engine's classes, its sources, and the directory for the reports */
    public static void main(String[] args) throws Exception {
        final MeasuredCode code = new MeasuredCode(jvm, Path.of(args[0]));
        final List<MutantTrial.Baseline> worlds = new ArrayList<>();
        for (long seed = SEED; seed < SEED + WORLDS; seed++) {
            final MeasuredWorld world = MeasuredWorld.run(seed);
            worlds.add(new MutantTrial.Baseline(world, code.takeProbes()));
            if (world.violation() != null) {
                System.out.printf(
                        "Seed %d (%s) fails without a mutant: %.200s%n", seed, world.kind(), world.violation());
            }
        }
        final BranchReport branches = report(code, worlds.stream());
        branches.print();
        System.out.printf(
                "Branches in position worlds alone: %.1f%%%n",
                report(code, worlds.stream().filter(each -> each.world().kind().hasPositions()))
                        .percent());
        branches.writeMissed(Path.of(args[1]), Path.of(args[2], "branches.txt"));
        final boolean killsEnough;
        try (PrintStream report =
                new PrintStream(Path.of(args[2], "mutants.txt").toFile())) {
            killsEnough = killsEnough(new MutantTrial(code, worlds), report);
        }
        System.out.printf(
                "The worlds must reach %d%% of the branches, and kill %d%% of the mutants%n",
                MIN_BRANCH_PERCENT, MIN_KILLED_PERCENT);
        System.exit(branches.percent() >= MIN_BRANCH_PERCENT && killsEnough ? 0 : 1);
    }

    private static BranchReport report(MeasuredCode code, Stream<MutantTrial.Baseline> worlds) {
        final ExecutionDataStore executed = new ExecutionDataStore();
        worlds.forEach(world -> world.executed()
                .accept(each -> executed.put(new ExecutionData(
                        each.getId(), each.getName(), each.getProbes().clone()))));
        return new BranchReport(code, executed);
    }

    private static boolean killsEnough(MutantTrial trial, PrintStream report) throws Exception {
        final List<MutationDetails> all = trial.draw(SEED);
        final List<MutationDetails> sample = all.stream()
                .limit(MUTANTS)
                .filter(each -> place(each).matches(ONLY))
                .toList();
        final Map<MutantTrial.Verdict, Integer> verdicts = new EnumMap<>(MutantTrial.Verdict.class);
        int killed = 0;
        for (MutationDetails mutant : sample) {
            final MutantTrial.Result result = trial.run(mutant, WORLDS_PER_MUTANT);
            verdicts.merge(result.verdict(), 1, Integer::sum);
            killed += result.verdict().isKill() ? 1 : 0;
            report.printf(
                    "%s %s %s; %s%n", result.verdict(), place(mutant), mutant.getDescription(), result.evidence());
        }
        System.out.printf("Mutants killed: %d of %d, drawn from %d: %s%n", killed, sample.size(), all.size(), verdicts);
        return 100 * killed >= MIN_KILLED_PERCENT * sample.size();
    }

    private static String place(MutationDetails mutant) {
        return mutant.getFilename() + ":" + mutant.getLineNumber();
    }
}
