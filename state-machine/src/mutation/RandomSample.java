package io.lockstep.mutation;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import org.pitest.classpath.CodeSource;
import org.pitest.mutationtest.build.MutationGrouper;
import org.pitest.mutationtest.build.MutationGrouperFactory;
import org.pitest.mutationtest.engine.MutationDetails;

/** Selects a uniform sample of the mutants, and runs it in one JVM. By default PIT starts one for each class. */
public final class RandomSample implements MutationGrouperFactory {
    private final String seed = System.getProperty("mutation.seed", Long.toString(System.currentTimeMillis()));
    private final int size = Integer.parseInt(System.getProperty("mutation.size", "500"));
    private final String only = System.getProperty("mutation.only", ".*");

    @Override
    public MutationGrouper makeFactory(Properties properties, CodeSource code, int threads, int unitSize) {
        return (_, mutants) -> List.of(select(mutants));
    }

    private List<MutationDetails> select(Collection<MutationDetails> mutants) {
        if (mutants.stream().allMatch(mutant -> mutant.getTestsInOrder().isEmpty())) {
            return List.copyOf(mutants); // a scan before the coverage run only checks that there are any
        }
        final List<MutationDetails> sample = mutants.stream()
                .sorted(Comparator.comparing(this::rank))
                .limit(size)
                .filter(mutant -> (mutant.getFilename() + ":" + mutant.getLineNumber()).matches(only))
                .toList();
        if (sample.isEmpty()) {
            throw new IllegalArgumentException("No mutant of the sample matches " + only + ": write FILE.java:LINE");
        }
        System.out.printf("Testing %d of %d mutants, with -Dmutation.seed=%s%n", sample.size(), mutants.size(), seed);
        return sample;
    }

    /** A hash instead of a shuffle, so that a seed still selects a mutant after other methods have changed. */
    private UUID rank(MutationDetails mutant) {
        return UUID.nameUUIDFromBytes((seed + mutant.getId()).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String description() {
        return "Random sample";
    }
}
