package io.lockstep.chaostests.members;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Scenarios on real clusters. {@code -Dscenario=WORDS} runs those whose name contains the words, {@code -Dscenario=all} every
 * one; otherwise the long run has the handwritten ones, and some combinations. {@code -Dscenario.seed=N} makes the same draw again.
 */
@Tag("slow")
final class ScenariosTest {
    private static final String ALL = "all";

    /** The number of combinations that each run draws at random. */
    private static final int DRAWN = 6;

    private static final String WANTED = System.getProperty("scenario", "");
    private static final long SEED = Long.getLong("scenario.seed", System.nanoTime() & 0xFFFF);

    @TempDir
    private Path directory;

    static Stream<Scenario> scenarios() {
        final List<Scenario> told = new ArrayList<>();
        told.addAll(LeaderScenarios.all());
        told.addAll(NetworkScenarios.all());
        told.addAll(DiskScenarios.all());
        final List<Scenario> table = new ArrayList<>(Combination.all());
        if (WANTED.isEmpty()) {
            Collections.shuffle(table, new Random(SEED));
            return Stream.concat(told.stream(), table.stream().limit(DRAWN));
        }
        return Stream.concat(told.stream(), table.stream())
                .filter(scenario -> WANTED.equals(ALL) || scenario.toString().contains(WANTED));
    }

    static Stream<Scenario> firstOfEachKind() {
        return Stream.of(LeaderScenarios.all(), NetworkScenarios.all(), DiskScenarios.all())
                .map(List::getFirst);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void firstOfEachKind(Scenario scenario) throws IOException {
        scenarios(scenario);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    @Tag("long")
    void scenarios(Scenario scenario) throws IOException {
        try {
            ScenarioRun.run(scenario, directory, SEED);
        } catch (AssertionError e) {
            throw new AssertionError("with -Dscenario.seed=" + SEED + ": " + e.getMessage(), e);
        }
    }
}
