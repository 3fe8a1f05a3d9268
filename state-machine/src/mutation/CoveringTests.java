package io.lockstep.mutation;

import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.pitest.classpath.CodeSource;
import org.pitest.coverage.CoverageDatabase;
import org.pitest.coverage.TestInfo;
import org.pitest.mutationtest.build.DefaultTestPrioritiser;
import org.pitest.mutationtest.build.TestPrioritiser;
import org.pitest.mutationtest.build.TestPrioritiserFactory;

/**
 * Selects the tests that cover a mutant, fastest first. A story takes ten times as long with restarts, so that variant runs
 * only if the plain one does not cover the mutant.
 */
public final class CoveringTests implements TestPrioritiserFactory {
    /** The difference between the names of the two factories in {@code StoryTest}. */
    private static final String RESTARTS = "WithARestartAfterEveryLine";

    @Override
    public TestPrioritiser makeTestPrioritiser(Properties properties, CodeSource code, CoverageDatabase coverage) {
        final TestPrioritiser covering = new DefaultTestPrioritiser(coverage);
        return mutant -> select(covering.assignTests(mutant));
    }

    private static List<TestInfo> select(List<TestInfo> tests) {
        final Set<String> names = tests.stream().map(TestInfo::getName).collect(Collectors.toSet());
        return tests.stream()
                .filter(test -> !test.getName().contains(RESTARTS)
                        || !names.contains(test.getName().replace(RESTARTS, "")))
                .sorted(Comparator.comparingInt(TestInfo::getTime))
                .toList();
    }

    @Override
    public String description() {
        return "Covering tests";
    }
}
