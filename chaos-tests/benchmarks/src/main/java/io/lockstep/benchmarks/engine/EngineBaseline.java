package io.lockstep.benchmarks.engine;

import io.lockstep.cell.ChildProcess;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** A short run of {@link EngineBench#bestQuote}, in a JVM of its own as in {@code bench engine}. */
public final class EngineBaseline {
    private EngineBaseline() {}

    public static double quotesPerSecond(boolean isQuick) throws RunnerException {
        final int iterations = isQuick ? 1 : 3;
        final TimeValue time = TimeValue.seconds(1);
        return new Runner(new OptionsBuilder()
                        .include(EngineBench.class.getName() + "\\.bestQuote$")
                        .param("instruments", EngineCommand.FEW_INSTRUMENTS)
                        .forks(1)
                        .jvmArgs(ChildProcess.jvmArguments(EngineCommand.MEMBER_HEAP)
                                .toArray(String[]::new))
                        .shouldFailOnError(true)
                        .verbosity(VerboseMode.SILENT)
                        .warmupIterations(iterations)
                        .warmupTime(time)
                        .measurementIterations(iterations)
                        .measurementTime(time)
                        .build())
                .runSingle()
                .getPrimaryResult()
                .getScore();
    }
}
