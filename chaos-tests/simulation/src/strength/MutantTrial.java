package io.lockstep.simulation;

import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.Violation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jacoco.core.analysis.IClassCoverage;
import org.jacoco.core.analysis.IMethodCoverage;
import org.jacoco.core.data.ExecutionDataStore;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.mutationtest.EngineArguments;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.config.GregorEngineFactory;

/** Draws PIT's mutants, and runs each in the worlds that reach its line and pass without it. */
final class MutantTrial {
    /** A replay is much cheaper than its world. It misses changes of snapshots and reports, so this many worlds run without one. */
    private static final int UNSCREENED_WORLDS = 5;

    private static final int MAX_REPLAYS = 120;

    enum Verdict {
        KILLED_BY_CHECKER,
        /** By an exception, a timeout or one of the engine's own invariants. */
        KILLED_BY_EXCEPTION,
        /** The engine's outputs differed, but no checker objected. */
        SURVIVED_WITH_EFFECT,
        SURVIVED_WITHOUT_EFFECT,
        NOT_REACHED;

        boolean isKill() {
            return compareTo(KILLED_BY_EXCEPTION) <= 0;
        }
    }

    record Result(Verdict verdict, String evidence) {}

    /** A world on the unchanged engine. */
    record Baseline(MeasuredWorld world, ExecutionDataStore executed) {}

    /** @param worth high for a short world that reaches much of the class */
    private record Candidate(MeasuredWorld world, int methodBranches, double worth) {}

    private final Mutater pit = new GregorEngineFactory()
            .createEngine(EngineArguments.arguments())
            .createMutator(ClassloaderByteArraySource.fromContext());
    private final MeasuredCode code;
    private final List<Baseline> worlds;

    /** Any change of a world can lead to a fault that the engine has anyway. These checkers kill only if they object to two worlds. */
    private final Set<Checker> failingAnyway;

    MutantTrial(MeasuredCode code, List<Baseline> worlds) {
        this.code = code;
        this.worlds = worlds;
        failingAnyway = worlds.stream()
                .flatMap(each -> Stream.ofNullable(each.world.violation()))
                .map(Violation::checker)
                .collect(Collectors.toSet());
    }

    /** In a random order. It is by a hash, so that a seed still selects a mutant after other methods have changed. */
    List<MutationDetails> draw(long seed) {
        return code.classNames().stream()
                .flatMap(name -> code.coverage(name, new ExecutionDataStore()))
                .flatMap(coverage -> pit.findMutations(ClassName.fromString(coverage.getName())).stream()
                        .filter(each -> !code.isOlderLevel(coverage.getName(), each.getLineNumber()))
                        // JaCoCo omits generated methods, and a class is initialised before its mutant replaces it.
                        .filter(each -> method(coverage, each).findAny().isPresent()
                                && !each.getMethod().equals("<clinit>")))
                .sorted(Comparator.comparing(
                        each -> UUID.nameUUIDFromBytes((seed + " " + each.getId()).getBytes(StandardCharsets.UTF_8))))
                .toList();
    }

    Result run(MutationDetails mutant, int maxWorlds) throws Exception {
        final String className = mutant.getClassName().asInternalName();
        final List<MeasuredWorld> selected = select(mutant).limit(MAX_REPLAYS).toList();
        code.replace(
                className, LoopGuard.addChecks(pit.getMutation(mutant.getId()).getBytes()));
        try {
            return selected.isEmpty() ? new Result(Verdict.NOT_REACHED, "") : run(selected, maxWorlds);
        } finally {
            code.replace(className, code.original(className));
        }
    }

    private Result run(List<MeasuredWorld> selected, int maxWorlds) {
        final Set<Checker> objected = EnumSet.noneOf(Checker.class);
        final List<Long> changed = new ArrayList<>();
        int runs = 0;
        for (MeasuredWorld before : selected) {
            if (runs == maxWorlds
                    || (runs >= UNSCREENED_WORLDS && !LoopGuard.run(before.replaysDifferently()::getAsBoolean))) {
                continue;
            }
            runs++;
            final MeasuredWorld after = LoopGuard.run(() -> MeasuredWorld.run(before.seed()));
            final Violation first = after.violation();
            if (first != null && (!failingAnyway.contains(first.checker()) || !objected.add(first.checker()))) {
                return new Result(
                        first.checker() == Checker.THROWN || first.checker() == Checker.INVARIANT
                                ? Verdict.KILLED_BY_EXCEPTION
                                : Verdict.KILLED_BY_CHECKER,
                        "world %d, %s, seed %d: %.200s".formatted(runs, after.kind(), after.seed(), first));
            } else if (after.hash() != before.hash()) {
                changed.add(after.seed());
            }
        }
        return new Result(
                changed.isEmpty() ? Verdict.SURVIVED_WITHOUT_EFFECT : Verdict.SURVIVED_WITH_EFFECT,
                "ran " + runs + " of " + selected.size() + " worlds, of which these changed: " + changed);
    }

    /** The kinds of worlds take turns. Within a kind, those that reach most of the method come first. */
    private Stream<MeasuredWorld> select(MutationDetails mutant) {
        final Map<MeasuredWorld.Kind, List<MeasuredWorld>> kinds = worlds.stream()
                .filter(each -> each.world.violation() == null)
                .flatMap(each -> candidate(each, mutant))
                .sorted(Comparator.comparingInt(Candidate::methodBranches)
                        .thenComparingDouble(Candidate::worth)
                        .reversed())
                .map(Candidate::world)
                .collect(Collectors.groupingBy(MeasuredWorld::kind, TreeMap::new, Collectors.toList()));
        return IntStream.range(0, worlds.size())
                .boxed()
                .flatMap(rank -> kinds.values().stream()
                        .filter(each -> rank < each.size())
                        .map(each -> each.get(rank)));
    }

    private Stream<Candidate> candidate(Baseline baseline, MutationDetails mutant) {
        return code.coverage(mutant.getClassName().asInternalName(), baseline.executed)
                .flatMap(coverage -> method(coverage, mutant)
                        .filter(each -> each.getLine(mutant.getLineNumber())
                                        .getInstructionCounter()
                                        .getCoveredCount()
                                > 0)
                        .map(each -> new Candidate(
                                baseline.world,
                                each.getBranchCounter().getCoveredCount(),
                                Math.pow(1 + coverage.getBranchCounter().getCoveredCount(), 4)
                                        / baseline.world.inputs())));
    }

    private static Stream<IMethodCoverage> method(IClassCoverage coverage, MutationDetails mutant) {
        return coverage.getMethods().stream()
                .filter(each -> each.getName().equals(mutant.getMethod())
                        && each.getDesc().equals(mutant.getId().getLocation().getMethodDesc()));
    }
}
