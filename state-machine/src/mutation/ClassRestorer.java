package io.lockstep.mutation;

import org.jspecify.annotations.Nullable;
import org.pitest.boot.HotSwapAgent;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.mutationtest.environment.EnvironmentResetPlugin;
import org.pitest.mutationtest.environment.ResetEnvironment;
import org.pitest.mutationtest.execute.CatchNewClassLoadersTransformer;

/** Removes the previous mutant. PIT relies on the next one to replace it, but a {@link RandomSample} mixes classes. */
public final class ClassRestorer implements EnvironmentResetPlugin {
    private @Nullable ClassName mutated;

    @Override
    public ResetEnvironment make() {
        return next -> {
            if (mutated != null) {
                restore(mutated);
            }
            mutated = next.getDetails().getClassName();
        };
    }

    private static void restore(ClassName name) {
        final byte[] original = ClassloaderByteArraySource.fromContext()
                .getBytes(name.asJavaName())
                .orElseThrow();
        // Otherwise this transformer would insert the mutant again during the swap.
        CatchNewClassLoadersTransformer.setMutant(name.asInternalName(), original);
        if (!HotSwapAgent.hotSwap(ClassName.nameToClass().apply(name).toList().getFirst(), original)) {
            throw new IllegalStateException("Cannot restore " + name);
        }
    }

    @Override
    public String description() {
        return "Class restorer";
    }
}
