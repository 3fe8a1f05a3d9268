package io.lockstep.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.simulation.Mutation.Change;
import io.lockstep.simulation.hedge.HedgeWorlds;
import io.lockstep.statemachine.engine.Levels;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HedgeWorldsTest {
    private static final int MAX_SEEDS = 300;

    @Test
    void shouldKeepTheRulesAndPrintTheWorstResults() {
        final StringWriter out = new StringWriter();
        final int code = SimulateMain.commandLine()
                .setOut(new PrintWriter(out))
                .execute("--hedges", "--seed=3", "--seeds=4", "--json");
        assertThat(out.toString())
                .contains("\"worlds\":4", "longestUnreportedSeconds", "highestFailedHedgeCostUsdt", "\"failures\":[]");
        assertThat(code).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {54120, 54147, 57639, 57655, 71167})
    void shouldKeepTheRulesInEachWorldThatFoundAFault(long seed) throws IOException {
        final HedgeWorlds worlds = new HedgeWorlds(Levels.NEWEST);
        worlds.run(seed, null);
        assertThat(worlds.failures()).isEmpty();
    }

    @Tag("long")
    @Test
    void shouldFindThatLevel9BreaksARule() throws ReflectiveOperationException {
        assertThat(findsViolation(getClass().getClassLoader(), 9, "rule ")).isTrue();
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "1, HedgeLeg, inFlightUnits, false",
        "2, HedgeOrders, canHedge, true",
        "2, Hedges, onSendObstacle, false",
        "3, Balancer, countFailure, false",
        "5, Balancer, isReduced, false",
        "6, HedgedPosition, isOverdue, false"
    })
    @Execution(ExecutionMode.CONCURRENT)
    void shouldFindAPlantedDefect(int rule, String className, String method, boolean result)
            throws ReflectiveOperationException {
        final Mutation defect = new Mutation(
                "statemachine.engine.hedge." + className,
                method,
                result ? new Change.SaysYes() : new Change.DoesNothing());
        assertThat(findsViolation(
                        new MutantLoader(List.of(defect), getClass().getClassLoader()), Levels.NEWEST, "rule " + rule))
                .isTrue();
    }

    private static boolean findsViolation(ClassLoader loader, int level, String rule)
            throws ReflectiveOperationException {
        final Class<?> type = loader.loadClass(HedgeWorlds.class.getName());
        final Object worlds = type.getConstructor(int.class).newInstance(level);
        for (long seed = 1; seed <= MAX_SEEDS; seed++) {
            type.getMethod("run", long.class, Consumer.class).invoke(worlds, seed, null);
            final String failures = type.getMethod("failures").invoke(worlds).toString();
            if (failures.contains(rule)) {
                System.out.println("level " + level + ", " + rule + ": " + failures);
                return true;
            }
        }
        return false;
    }
}
