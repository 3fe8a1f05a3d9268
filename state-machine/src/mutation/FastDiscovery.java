package io.lockstep.mutation;

import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.pitest.mutationtest.environment.EnvironmentResetPlugin;
import org.pitest.mutationtest.environment.ResetEnvironment;

/** Skips dynamic tests until the first mutant. PIT runs them only to list them, and again after each timeout. */
public final class FastDiscovery implements EnvironmentResetPlugin, InvocationInterceptor {
    /** Static, because PIT and JUnit each create an instance. */
    private static volatile boolean isDiscovering;

    /** The JVM that measures coverage does not call this. */
    @Override
    public ResetEnvironment make() {
        isDiscovering = true;
        return _ -> isDiscovering = false;
    }

    @Override
    public void interceptDynamicTest(
            Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context) throws Throwable {
        if (isDiscovering) {
            invocation.skip();
        } else {
            invocation.proceed();
        }
    }

    @Override
    public String description() {
        return "Fast discovery";
    }
}
